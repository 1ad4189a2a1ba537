package io.ozone.cli.iam;

import static io.ozone.cli.Word.word;

import io.ozone.cli.Group;
import io.ozone.cli.Output;
import io.ozone.client.OzoneClient;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Providers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ozone iam provider}. */
final class ProviderCommands {
    private ProviderCommands() {}

    static Group group() {
        return new Group(
                        "Manage the OpenID Connect providers whose tokens can be exchanged for the credentials of a role.")
                .add(word("create", "Register a provider", Create::new))
                .add(word("update", "Replace the client ids of a provider", Update::new))
                .add(word("list ls", "List the providers", ListAll::new))
                .add(word("delete", "Delete a provider", Delete::new));
    }

    private static String nameOf(String urlOrArn) {
        return urlOrArn.startsWith("arn:") ? Kind.PROVIDER.nameIn(urlOrArn) : Providers.name(urlOrArn);
    }

    @Command(
            description = "Register an OpenID Connect provider. Its tokens give access only through a role whose trust"
                    + " policy names the provider's ARN.",
            footerHeading = IamAction.EXAMPLE,
            footer = "  ozone iam provider create https://login.example.com --client-id ozone")
    static final class Create extends IamAction {
        @Parameters(index = "0", paramLabel = "ISSUER", description = "The URL in the claim 'iss' of its tokens.")
        private String issuer = "";

        @Option(
                names = "--client-id",
                required = true,
                paramLabel = "ID",
                description = "An audience that tokens may have. Can be repeated.")
        private List<String> clientIds = new ArrayList<>();

        @Override
        void run(OzoneClient client, Iam iam) {
            String arn = Kind.PROVIDER.arn(
                    iam.run(rows -> Providers.create(rows, issuer, clientIds)).getName());
            output().done("Provider " + arn + " created.", Map.of("issuer", issuer, "arn", arn));
        }
    }

    @Command(
            description = "Replace the client ids of an OpenID Connect provider. Existing sessions continue.",
            footerHeading = IamAction.EXAMPLE,
            footer = "  ozone iam provider update https://login.example.com --client-id ozone")
    static final class Update extends IamAction {
        @Parameters(index = "0", paramLabel = "ISSUER", description = "The provider's URL or ARN.")
        private String issuer = "";

        @Option(
                names = "--client-id",
                required = true,
                paramLabel = "ID",
                description = "Give one for each audience that stays or is new.")
        private List<String> clientIds = new ArrayList<>();

        @Override
        void run(OzoneClient client, Iam iam) {
            String name = nameOf(issuer);
            iam.change(rows -> Providers.changeClients(rows, name, clients -> {
                clients.clear();
                clients.addAll(clientIds);
            }));
            output().done("Provider " + name + " updated.", Map.of("arn", Kind.PROVIDER.arn(name)));
        }
    }

    @Command(
            description = "List the OpenID Connect providers.",
            footerHeading = IamAction.EXAMPLE,
            footer = "  ozone iam provider list")
    static final class ListAll extends IamAction {
        @Override
        void run(OzoneClient client, Iam iam) {
            StoredRows providers = new StoredRows(client, Kind.PROVIDER.row(""));
            try (Output.Rows table = output().rows("issuer", "arn", "clientIds")) {
                providers.forEach(row -> table.add(
                        row.getProvider().getIssuer(),
                        Kind.PROVIDER.arn(row.getName()),
                        cell(row.getProvider().getClientIdsList())));
            }
        }
    }

    @Command(
            description = "Delete an OpenID Connect provider. Gateways then refuse its tokens.",
            footerHeading = IamAction.EXAMPLE,
            footer = "  ozone iam provider delete https://login.example.com")
    static final class Delete extends IamAction {
        @Parameters(index = "0", paramLabel = "ISSUER", description = "The provider's URL or ARN.")
        private String issuer = "";

        @Override
        void run(OzoneClient client, Iam iam) {
            String name = nameOf(issuer);
            iam.change(rows -> Providers.delete(rows, name));
            output().done("Provider " + name + " deleted.", Map.of("arn", Kind.PROVIDER.arn(name)));
        }
    }
}
