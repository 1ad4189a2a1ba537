package io.ozone.server.security;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Who may make which gRPC call. docs/reference/rpc-access.md has the same table. */
final class AccessRules {
    /** By {@code service/method}, or by service for all of its other methods. What has no rule is refused. */
    static final Map<String, Set<Party>> RULES = new TreeMap<>(Map.ofEntries(
            Map.entry("ozone.om.OzoneManager", Set.of(Party.USERS, Party.ACCESS_KEYS)),
            Map.entry("ozone.security.Login", Set.of(Party.USERS, Party.ACCESS_KEYS)),
            Map.entry("ozone.security.Login/ListTokens", Set.of(Party.USERS)),
            Map.entry("ozone.security.Login/LogInKey", Set.of(Party.GATEWAYS)),
            Map.entry("ozone.security.Login/LogIn", Set.of(Party.ANYONE)),
            Map.entry("ozone.raft.RaftAdmin", Set.of(Party.ADMINISTRATORS)),
            Map.entry("ozone.raft.RaftAdmin/GetGroup", Set.of(Party.USERS, Party.ACCESS_KEYS, Party.RECON)),
            Map.entry("ozone.om.OmEntries", Set.of(Party.OM)),
            Map.entry("ozone.om.OmGroups", Set.of(Party.OM)),
            Map.entry("ozone.om.OmBackups", Set.of(Party.ADMINISTRATORS)),
            Map.entry("ozone.om.OmRewrites", Set.of(Party.GATEWAYS)),
            Map.entry(
                    "ozone.om.OmRewrites/GetRewriteStatus", Set.of(Party.ADMINISTRATORS, Party.GATEWAYS, Party.RECON)),
            Map.entry("ozone.om.OmRewrites/PauseRewrites", Set.of(Party.ADMINISTRATORS)),
            Map.entry("ozone.raft.LogFeed", Set.of(Party.ADMINISTRATORS, Party.RECON)),
            Map.entry("ozone.raft.LogFeed/TakeCheckpoint", Set.of(Party.ADMINISTRATORS)),
            Map.entry("ozone.raft.LogFeed/GetKeyFiles", Set.of(Party.ADMINISTRATORS)),
            // Recon has no key that checks users' tokens, since it could sign tokens with it.
            Map.entry("ozone.recon.Recon", Set.of(Party.OM, Party.SCM, Party.GATEWAYS)),
            Map.entry("ozone.scm.ScmBlocks", Set.of(Party.OM)),
            Map.entry("ozone.scm.ScmDatanodes", Set.of(Party.DATANODES)),
            Map.entry("ozone.scm.ScmAdmin", Set.of(Party.ADMINISTRATORS)),
            Map.entry("ozone.scm.ScmAdmin/GetOverview", Set.of(Party.USERS, Party.RECON)),
            Map.entry("ozone.scm.ScmAdmin/GetRedundancy", Set.of(Party.USERS, Party.RECON)),
            // A node that is no peer has only the certificates of its gateway and its datanode.
            Map.entry("ozone.scm.ScmAdmin/PermitStop", Set.of(Party.ADMINISTRATORS, Party.GATEWAYS)),
            Map.entry("ozone.om.OmBackups/GetBackupStatus", Set.of(Party.ADMINISTRATORS, Party.GATEWAYS)),
            // A client signs in at an OM, so it must find one first.
            Map.entry("ozone.datanode.DatanodeStates/FindOms", Set.of(Party.ANYONE)),
            // A datanode accepts no tokens of users.
            Map.entry("ozone.datanode.DatanodeStates", Set.of(Party.OM, Party.SCM, Party.GATEWAYS, Party.RECON)),
            Map.entry("ozone.scm.ScmAdmin/GetScmInfo", Set.of(Party.USERS)),
            Map.entry("ozone.scm.ScmAdmin/ListPipelines", Set.of(Party.USERS)),
            Map.entry("ozone.scm.ScmAdmin/ListContainers", Set.of(Party.USERS, Party.RECON)),
            Map.entry("ozone.scm.ScmAdmin/ListDatanodes", Set.of(Party.USERS)),
            Map.entry("ozone.scm.ScmAdmin/GetSafeMode", Set.of(Party.USERS)),
            Map.entry("ozone.scm.ScmAdmin/GetContainerReport", Set.of(Party.USERS, Party.RECON)),
            Map.entry("ozone.scm.ScmAdmin/InspectContainers", Set.of(Party.USERS, Party.RECON)),
            Map.entry("ozone.scm.ScmAdmin/GetDepartures", Set.of(Party.USERS)),
            Map.entry("ozone.scm.ScmAdmin/GetDeletions", Set.of(Party.USERS)),
            Map.entry("ozone.security.ScmSecurity", Set.of(Party.ADMINISTRATORS)),
            Map.entry("ozone.security.ScmSecurity/Sign", Set.of(Party.ANYONE)),
            Map.entry("ozone.security.ScmSecurity/GetKeys", Set.of(Party.MEMBERS)),
            Map.entry("ozone.datanode.DatanodeData", Set.of(Party.BLOCK_TOKEN)),
            Map.entry("ozone.datanode.DatanodeData/Echo", Set.of(Party.MEMBERS)),
            Map.entry("ozone.datanode.DatanodeDisks", Set.of(Party.OM, Party.SCM)),
            Map.entry("ozone.datanode.Lane", Set.of(Party.ANYONE)),
            Map.entry("ozone.datanode.DatanodePipelines", Set.of(Party.DATANODES)),
            Map.entry("ozone.datanode.DatanodeCopies", Set.of(Party.DATANODES)),
            Map.entry("ozone.datanode.DatanodeCopies/ListBlocks", Set.of(Party.DATANODES, Party.OM, Party.SCM)),
            Map.entry("ozone.security.Consoles", Set.of(Party.ADMINISTRATORS))));

    private AccessRules() {}

    /** @param method {@code service/method} */
    static Set<Party> of(String method) {
        Set<Party> own = RULES.get(method);
        return own != null ? own : RULES.getOrDefault(method.substring(0, method.indexOf('/')), Set.of());
    }

    static String describe(Set<Party> parties) {
        return parties.stream().map(Party::toString).sorted().collect(Collectors.joining(" and "));
    }
}
