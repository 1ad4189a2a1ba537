# Rules for Prometheus, for one cluster. docs/operating/alerts.md says what to do about each.
groups:
  - name: ozone
    rules:
      - alert: OzoneDataLost
        expr: ozone_recon_problems{severity="DATA_LOSS"} > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "Containers have no whole copy"}
      - alert: OzoneOutage
        expr: ozone_recon_problems{severity="OUTAGE"} > 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "Clients wait or fail"}
      - alert: OzoneAtRisk
        expr: ozone_recon_problems{severity="AT_RISK"} > 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "The cluster survives fewer failures than it should"}
      - alert: OzoneNeedsAttention
        expr: ozone_recon_problems{severity="WARNING"} > 0
        for: 1h
        labels: {severity: info}
        annotations: {summary: "Space, a quota, a disk, a mirror or deletions need attention"}
      - alert: OzoneReconAbsent
        expr: absent(ozone_recon_problems)
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "Recon does not report, so its alerts are silent"}
      - alert: OzoneOmWithoutLeader
        expr: absent(ozone_om_leader == 1)
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "No OM leads"}
      - alert: OzoneScmWithoutLeader
        expr: absent(ozone_scm_leader == 1)
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "No SCM leads"}
      - alert: OzoneOmRefused
        expr: ozone_om_refused > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "SCM knows a newer state than this OM has, so the OM is read-only"}
      - alert: OzoneOmUnprotected
        expr: ozone_om_unprotected > 0
        for: 1h
        labels: {severity: warning}
        annotations: {summary: "SCM can't tell the OMs from their backups: upgrade all running members"}
      - alert: OzoneMemberUnlisted
        expr: ozone_om_members_unlisted > 0 or ozone_scm_members_unlisted > 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "A member that the settings lack still counts for its group's majority"}
      - alert: OzoneMemberMissing
        expr: ozone_om_members_missing > 0 or ozone_scm_members_missing > 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "A group lacks a member that the settings list, so it survives fewer failures"}
      - alert: OzoneDatanodeRunsTwice
        expr: ozone_scm_datanodes_duplicate > 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "Two processes run with one datanode's UUID"}
      - alert: OzoneBackupOverdue
        expr: ozone_om_backup_overdue > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "A backup lacks recent changes"}
      - alert: OzoneBackupHoldEnds
        expr: ozone_om_backup_hold_ratio > 0.9
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "OM will soon free blocks that a backup refers to"}
      # The limit follows the duration of each mirror's passes. During the first copy, both values are NaN.
      - alert: OzoneMirrorBehind
        expr: ozone_om_mirror_lag_seconds > ozone_om_mirror_lag_limit_seconds unless ozone_om_mirror_paused == 1
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "A mirror lacks recent changes of its source"}
      - alert: OzoneCertificateExpires
        expr: ozone_certificate_expiry_days < 14
        for: 1h
        labels: {severity: warning}
        annotations: {summary: "A daemon has not renewed its certificate"}
      - alert: OzoneClockWrong
        expr: ozone_om_clock_correction != 0
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "The clock of an OM's host is wrong"}
      - alert: OzoneTaskFails
        expr: increase(ozone_task_failures_total[15m]) > 0
        for: 30m
        labels: {severity: warning}
        annotations: {summary: "A background task keeps failing"}
      - alert: OzoneAuditLinesLost
        expr: increase(ozone_audit_lines_lost_total[15m]) > 0
        for: 0m
        labels: {severity: warning}
        annotations: {summary: "An audit log lacks lines"}
