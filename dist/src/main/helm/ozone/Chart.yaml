apiVersion: v2
name: ozone
description: A distributed object store that serves S3
type: application
version: 0.4.0-SNAPSHOT
appVersion: "0.4.0-SNAPSHOT"
kubeVersion: ">=1.25.0-0"
