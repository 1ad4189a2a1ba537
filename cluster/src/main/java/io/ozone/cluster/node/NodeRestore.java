package io.ozone.cluster.node;

import io.ozone.backup.Archive;
import io.ozone.backup.Group;
import io.ozone.backup.History;
import io.ozone.backup.Replay;
import io.ozone.backup.Restore;
import io.ozone.backup.Steps;
import io.ozone.cluster.node.Founding.Answer;
import io.ozone.cluster.node.Founding.Report;
import io.ozone.cluster.node.Founding.Silence;
import io.ozone.cluster.node.RestoreStage.Step;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Settings;
import io.ozone.server.HttpPolicy;
import io.ozone.server.Metrics;
import io.ozone.server.OpenParts;
import io.ozone.server.ServerSettings;
import io.ozone.server.console.HttpConsole;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Restores a cluster of nodes. It runs on every peer in place of the node, which proves that no former OM runs. One
 * peer restores OM, and also SCM if a majority has lost it. Then the others set their former directories aside, so that
 * they join the restored groups at their next start.
 *
 * <p>Nothing is deleted, and no peer changes anything before all are ready. The stages are only in memory, so a
 * repeated command begins anew, but with the store that the {@link StagedOm} has so far.
 */
public final class NodeRestore {
    private final Peers peers;
    private final NodeDirectories directories;
    private final String self;
    private final Settings settings;
    private final PeerReports reports;
    private final Request request;
    private final Consumer<String> say;
    private final Progress progress;
    private final SetAside aside;
    private volatile RestoreStage stage;

    /**
     * @param until the text of {@code untilMillis}; an age gives another time on each peer
     * @param force see {@link Replay}
     */
    public record Request(Supplier<Archive> backup, String until, long untilMillis, boolean force, Steps steps) {}

    public NodeRestore(Node.Options options, Settings given, Request request, Consumer<String> say) {
        this.peers = options.peers();
        this.directories = options.directories();
        this.request = request;
        this.say = say;
        this.progress = new Progress(awaited -> say.accept("The restore waits for " + awaited));
        self = directories.findName(peers, options.host()).orElseGet(() -> OwnName.find(peers, false));
        directories.requireOwner(peers, self);
        requirePeer();
        Settings common = NodeSettings.withDefaults(given, peers);
        settings = NodeSettings.of(common, peers, self, directories, Optional.empty());
        reports = new PeerReports(
                options.secret(), common.get(NodeSettings.HTTP_ADDRESS).getPort());
        aside = new SetAside(directories.metadata());
        stage = new RestoreStage(Step.READY, directories.findScmGroup(), backupMillis(), request.until);
    }

    private void requirePeer() {
        if (!peers.has(self)) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "%s is not in --peers. Only the peers take part in a restore; other nodes may keep running", self);
        }
        CurrentPeers known = new CurrentPeers(peers, directories.peersFile());
        known.recall(self);
        if (!known.get().equals(peers)) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "The peers were last %s. Repeat the command with that list in --peers", known.get());
        }
    }

    /** The backup may be in a directory that only another peer has. */
    private long backupMillis() {
        List<History> histories;
        String cluster;
        try {
            Archive archive = request.backup.get();
            histories = archive.histories(Group.OM);
            cluster = archive.info(histories).getClusterId();
        } catch (OzoneException e) {
            request.steps.warn("This peer can't read the backup, so another peer must: " + e.getMessage());
            return 0;
        }
        directories.findClusterId().filter(own -> !own.equals(cluster)).ifPresent(own -> {
            throw ErrorCode.WRONG_CLUSTER.failure(
                    "The backup is of cluster %s, but %s belongs to cluster %s. Name this cluster's backup. If the"
                            + " peers have founded a new cluster by mistake, give them empty directories",
                    cluster, directories.metadata(), own);
        });
        return histories.stream().mapToLong(History::endMillis).max().orElse(0);
    }

    /** Restores OM into a temporary directory, and says what a restore would do. The node may run meanwhile. */
    public String describe(Path temporary) {
        if (stage.backupMillis() == 0) {
            throw ErrorCode.CONFIGURATION.failure(
                    "This peer can't check the backup. Correct that, or check on a peer that can read it");
        }
        StagedOm om = new StagedOm(temporary);
        try {
            return ("The backup has the state of %s. %s would set its OM aside in %s. It has %s. SCM is restored too if most"
                            + " peers have none.")
                    .formatted(
                            Instant.ofEpochMilli(om.restore(settings, request)),
                            self,
                            directories.metadata(),
                            stage.scmGroup().isPresent() ? "its SCM" : "no SCM");
        } finally {
            om.delete();
        }
    }

    /** Returns the sentence for the operator when all peers are done. */
    public String run() {
        try (OpenParts parts = new OpenParts()) {
            parts.add(directories.lock());
            parts.add(new HttpConsole(
                            "Node",
                            settings.with(ServerSettings.HTTP_POLICY, HttpPolicy.HTTP_ONLY),
                            NodeSettings.ALL,
                            parts.add(new Metrics())))
                    .onlyHealth(true)
                    .readiness(() -> Optional.of("the node is being restored"))
                    .routeWithoutLogin(
                            PeerReports.PATH,
                            query -> reports.answer(
                                    query, self, new Report(peers, false, Optional.of(List.of()), Optional.of(stage))))
                    .start(NodeSettings.HTTP_ADDRESS.name(), settings.get(NodeSettings.HTTP_ADDRESS));
            Map<String, RestoreStage> all = awaitAll(step -> true);
            String restorer = RestoreStage.restorer(all)
                    .orElseThrow(
                            () -> ErrorCode.CONFIGURATION.failure("No peer can read the backup; nothing was changed"));
            if (restorer.equals(self) && all.values().stream().anyMatch(other -> other.step() != Step.READY)) {
                // Such a peer would not act on the result of this attempt.
                throw ErrorCode.INVALID_STATE.failure(
                        "Other peers still run an earlier attempt. Stop it, and repeat the command on all peers");
            }
            String result = restorer.equals(self) ? restore(RestoreStage.keptScmGroup(all)) : follow(restorer);
            return result + aside.describe() + " Start all peers as usual, check the keys, and run 'ozone admin restore"
                    + " confirm'.";
        }
    }

    private String restore(Optional<UUID> keptScm) {
        long millis;
        StagedOm om = new StagedOm(directories.metadata());
        try {
            millis = om.restore(settings, request);
            setScmAsideUnless(keptScm);
            if (keptScm.isEmpty()) {
                new Restore(settings, request.backup.get(), request.force, request.steps).scm();
            }
            aside.om();
            om.moveIntoPlace();
            om.delete();
        } catch (OzoneException e) {
            say.accept("The other peers have changed nothing. Repeat the command on all peers." + aside.describe()
                    + om.describe());
            throw e;
        }
        stage = new RestoreStage(Step.RESTORED, keptScm, stage.backupMillis(), stage.until());
        awaitAll(step -> step == Step.DONE);
        stage = stage.at(Step.DONE);
        // The others exit when they have seen this stage.
        while (peers.without(self).stream()
                .anyMatch(peer -> stageOf(reports.ask(peer)).isPresent())) {
            progress.await("the other peers to exit");
        }
        return "%s restored, and OM has its state of %s."
                .formatted(keptScm.isEmpty() ? "OM and SCM are" : "OM is", Instant.ofEpochMilli(millis));
    }

    private void setScmAsideUnless(Optional<UUID> kept) {
        if (kept.isEmpty() || !kept.equals(stage.scmGroup())) {
            aside.scm();
        }
    }

    private String follow(String restorer) {
        setScmAsideUnless(await(restorer, Step.RESTORED).scmGroup());
        aside.om();
        // This peer may have been the restorer of an interrupted attempt.
        new StagedOm(directories.metadata()).delete();
        stage = stage.at(Step.DONE);
        await(restorer, Step.DONE);
        return restorer + " has restored the backup. Read its output for changes that you must repeat.";
    }

    private RestoreStage await(String restorer, Step step) {
        while (true) {
            Optional<RestoreStage> reached =
                    stageOf(reports.ask(restorer)).filter(other -> other.step().compareTo(step) >= 0);
            if (reached.isPresent()) {
                return reached.get();
            }
            progress.await(restorer + " to finish. If its command has failed, repeat the command on all peers");
        }
    }

    /** All peers must answer in the same round, so that none of them has returned to an earlier stage. */
    private Map<String, RestoreStage> awaitAll(Predicate<Step> isFarEnough) {
        Map<String, RestoreStage> found = new TreeMap<>(Map.of(self, stage));
        while (true) {
            List<String> missing = new ArrayList<>();
            for (String peer : peers.without(self)) {
                Answer answer = reports.ask(peer);
                stageOf(answer)
                        .filter(other -> isFarEnough.test(other.step()))
                        .ifPresentOrElse(other -> found.put(peer, other), () -> missing.add(peer + explain(answer)));
            }
            if (missing.isEmpty()) {
                return found;
            }
            progress.await("the same command on " + String.join("; ", missing));
        }
    }

    private Optional<RestoreStage> stageOf(Answer answer) {
        return answer instanceof Report report && report.peers().equals(peers)
                ? report.restore().filter(other -> other.until().equals(request.until))
                : Optional.empty();
    }

    private String explain(Answer answer) {
        if (answer instanceof Report report) {
            if (report.restore().isEmpty()) {
                return ", whose node must be stopped first";
            }
            if (!report.peers().equals(peers)) {
                return ", which has --peers " + report.peers();
            }
            return stageOf(answer).isPresent() ? "" : ", which has another --until";
        }
        return ", which " + ((Silence) answer).reason();
    }
}
