package dev.lockstep.server.log;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The members of the Raft group, identified only by their network addresses. Their ids are stored
 * separately, in the replicated state.
 *
 * @param voters the members of which a majority must store an entry to commit it
 * @param learners the members that receive all entries but do not vote
 */
public record LogMembers(Set<Address> voters, Set<Address> learners) {
  public LogMembers {
    voters = Set.copyOf(voters);
    learners = Set.copyOf(learners);
  }

  /** The address at which a member accepts connections from its peers. */
  public record Address(String host, int port) {
    @Override
    public String toString() {
      return host + ":" + port;
    }
  }

  public boolean contains(Address address) {
    return voters.contains(address) || learners.contains(address);
  }

  /** Returns a copy in which the address is a voter, and no longer a learner. */
  public LogMembers withVoter(Address address) {
    return new LogMembers(with(voters, address), without(learners, Set.of(address)));
  }

  public LogMembers withLearner(Address address) {
    return new LogMembers(voters, with(learners, address));
  }

  /** Returns a copy without these addresses, whether they are voters or learners. */
  public LogMembers without(Set<Address> addresses) {
    return new LogMembers(without(voters, addresses), without(learners, addresses));
  }

  private static Set<Address> with(Set<Address> all, Address one) {
    Set<Address> more = new LinkedHashSet<>(all);
    more.add(one);
    return more;
  }

  private static Set<Address> without(Set<Address> all, Set<Address> some) {
    Set<Address> fewer = new LinkedHashSet<>(all);
    fewer.removeAll(some);
    return fewer;
  }
}
