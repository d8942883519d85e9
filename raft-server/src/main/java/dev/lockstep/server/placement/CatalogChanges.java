package dev.lockstep.server.placement;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.DatabaseEntry;
import dev.lockstep.sql.runtime.stored.DatabaseEntry.State;
import dev.lockstep.sql.syntax.DatabaseCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Checks what an administrator asks for, and returns the entries to store; none means no change.
 */
public record CatalogChanges(String firstDatabase, NodeChoice choice) {
  /** Each database takes one of the values that a node's status can hold. */
  private static final int DATABASES_MAX = 500;

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,62}");
  private static final Pattern UPLOAD = Pattern.compile("[^/]+/[0-9a-f-]{1,64}");

  /** Creates a database with this id. It has {@code standardMode} unless the statement says. */
  public List<DatabaseEntry> create(DatabaseCommand.Create create, String id, boolean standardMode)
      throws StatementException {
    String name = create.name();
    if (!NAME.matcher(name).matches()) {
      throw Refusal.of(
          SqlState.INVALID_NAME,
          "the name of a database has at most 63 letters, digits, - and _, and no - or _ in front");
    } else if (name.equals(firstDatabase) || choice.catalog().named(name).isPresent()) {
      if (create.ifNotExists()) {
        return List.of();
      }
      throw refusal(SqlState.DUPLICATE_DATABASE, name, "already exists");
    } else if (choice.catalog().live().size() >= DATABASES_MAX) {
      throw Refusal.of(
          SqlState.INSUFFICIENT_RESOURCES,
          "a cluster holds at most " + DATABASES_MAX + " additional databases");
    }
    boolean isStandard =
        create.sqlMode() == null ? standardMode : create.sqlMode().equals("standard");
    if (create.collation().isIcu() && (!isStandard || create.upload() != null)) {
      throw Refusal.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "ICU_LOCALE needs an empty database with sql_mode = standard");
    }
    checkNoUnlistedCopy(name);
    choice.check(id, create.nodes(), List.of());
    boolean pinned = !create.nodes().isEmpty();
    List<String> nodes = pinned ? create.nodes() : choice.forNewDatabase(id);
    String founder = create.upload() == null ? nodes.get(0) : nodeOfUpload(id, create);
    DatabaseEntry.Origin origin =
        new DatabaseEntry.Origin(
            founder,
            choice.survey().of(founder).orElseThrow().start(),
            pinned,
            isStandard,
            create.upload() == null ? "" : create.upload().substring(founder.length() + 1),
            create.collation());
    return List.of(
        new DatabaseEntry(
            id,
            name,
            State.CREATING,
            nodes,
            pinned ? nodes.size() : NodeChoice.COPIES,
            "",
            origin,
            "",
            List.of()));
  }

  /** A copy whose row was lost in a recovery still serves, and would share the name's clients. */
  private void checkNoUnlistedCopy(String name) throws StatementException {
    for (NodeReport report : choice.survey().reports()) {
      for (CopyReport copy : report.copies().values()) {
        if (copy.name().equals(name) && choice.catalog().withId(copy.id()).isEmpty()) {
          throw refusal(
              SqlState.OBJECT_IN_USE,
              name,
              "is not listed, but node %s has a copy: stop that node, and move node.databases/%s out of its data directory. Keep it, as it may be the only copy"
                  .formatted(copy.node(), copy.id()));
        }
      }
    }
  }

  private String nodeOfUpload(String id, DatabaseCommand.Create create) throws StatementException {
    if (!UPLOAD.matcher(create.upload()).matches() || create.sqlMode() != null) {
      throw Refusal.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "UPLOAD takes 'node/token' and no sql_mode; use 'lockstep restore --into'");
    }
    String node = create.upload().substring(0, create.upload().indexOf('/'));
    choice.check(id, List.of(node), List.of());
    return node;
  }

  public List<DatabaseEntry> move(DatabaseCommand.Move move) throws StatementException {
    DatabaseEntry entry = existing(move.name(), "is the first database, which is on every node");
    if (entry.state() == State.CREATING) {
      throw refusal(SqlState.OBJECT_IN_USE, entry.name(), "is still being created");
    }
    if (move.nodes().isEmpty()) {
      List<String> kept = entry.nodes().stream().limit(NodeChoice.COPIES).toList();
      return List.of(entry.movingTo(kept, NodeChoice.COPIES, entry.avoided()).pinned(false));
    }
    // The present members need neither room nor to answer, so that a move can always be given up.
    List<String> present = new ArrayList<>(entry.nodes());
    present.addAll(choice.survey().members(entry.id()));
    choice.check(entry.id(), move.nodes(), present);
    return List.of(entry.movingTo(move.nodes(), move.nodes().size(), "").pinned(true));
  }

  public List<DatabaseEntry> drop(DatabaseCommand.Drop drop) throws StatementException {
    if (drop.ifExists()
        && !drop.name().equals(firstDatabase)
        && choice.catalog().named(drop.name()).isEmpty()) {
      return List.of();
    }
    DatabaseEntry entry = existing(drop.name(), "is the first database, which cannot be dropped");
    int clients = choice.survey().clients(entry.id());
    if (clients > 0 && !drop.force()) {
      throw refusal(
          SqlState.OBJECT_IN_USE,
          entry.name(),
          "is being accessed by other users: close its "
              + (clients == 1 ? "connection" : clients + " connections")
              + ", or add WITH (FORCE)");
    }
    return List.of(entry.in(State.DROPPED));
  }

  /** Returns the databases that the node is a member of, should become one, or may still be. */
  public List<DatabaseEntry> dependingOn(String node) {
    Survey survey = choice.survey();
    return choice.catalog().live().stream()
        .filter(entry ->
            entry.nodes().contains(node)
                || survey.members(entry.id()).contains(node)
                || (entry.state() == State.MOVING && survey.members(entry.id()).isEmpty()))
        .toList();
  }

  /** Moves all databases off a node. Those that are being created are left for a later call. */
  public List<DatabaseEntry> evacuate(String node) throws StatementException {
    String incarnation = choice.member(node).map(ClusterMember::incarnation).orElse("");
    List<ClusterMember> others =
        choice.members().stream().filter(member -> !member.id().equals(node)).toList();
    List<DatabaseEntry> changed = new ArrayList<>();
    for (DatabaseEntry entry : dependingOn(node)) {
      if (!entry.admitsClients() || !entry.nodes().contains(node)) {
        continue;
      }
      if (choice.survey().leader(entry.id()).isEmpty()) {
        throw refusal(
            SqlState.NOT_IN_PREREQUISITE_STATE,
            entry.name(),
            "has no leader, so it cannot leave "
                + node
                + ": start a majority of its nodes, recover it, or drop it");
      }
      NodeChoice rest = new NodeChoice(choice.catalog().with(changed), others, choice.survey());
      List<String> kept = entry.nodes().stream().filter(each -> !each.equals(node)).toList();
      List<String> nodes = rest.filled(entry.id(), kept, entry.copies(), "");
      if (nodes.isEmpty()
          || nodes.size() < Math.min(entry.nodes().size(), rest.eligible().size())) {
        rest.requireRoomBeside(entry.id(), nodes);
        throw refusal(
            SqlState.INSUFFICIENT_RESOURCES,
            entry.name(),
            "cannot leave "
                + node
                + ", because the other nodes are full or do not answer: add a node, or use ALTER"
                + " DATABASE SET NODES");
      }
      changed.add(
          entry.movingTo(
              entry.nodes().get(0).equals(node) ? rest.leaderFirst(nodes) : nodes,
              entry.copies(),
              incarnation));
    }
    return changed;
  }

  private DatabaseEntry existing(String name, String ifFirst) throws StatementException {
    if (name.equals(firstDatabase)) {
      throw refusal(SqlState.OBJECT_IN_USE, name, ifFirst);
    }
    return choice
        .catalog()
        .named(name)
        .orElseThrow(() -> refusal(SqlState.INVALID_CATALOG_NAME, name, "does not exist"));
  }

  private static StatementException refusal(SqlState state, String name, String why) {
    return Refusal.of(state, "database \"" + name + "\" " + why);
  }
}
