package dev.lockstep.server.log.jraft.transport;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import dev.lockstep.server.log.LogMembers;
import dev.lockstep.server.log.LogOptions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Maps between member ids and the addresses by which SOFAJRaft knows members. Thread-safe. */
public final class Peers {
  private final PeerId self;
  private final String member;

  /** The current mapping between member ids and addresses. It is replaced, never modified. */
  private volatile Names names;

  /** An immutable two-way mapping between member ids and addresses. */
  private static final class Names {
    private final Map<String, PeerId> peerOfMember = new HashMap<>();
    private final Map<PeerId, String> memberOfPeer = new HashMap<>();
    private final List<PeerId> places = new ArrayList<>();

    Names(List<LogOptions.Member> members) {
      for (LogOptions.Member named : members) {
        PeerId peer = peer(named.host(), named.port());
        if (memberOfPeer.put(peer, named.id()) != null
            || peerOfMember.put(named.id(), peer) != null) {
          throw new IllegalArgumentException("two members are alike in " + members);
        }
        places.add(peer);
      }
    }
  }

  public Peers(LogOptions options) {
    this.names = new Names(options.members());
    this.member = options.member();
    this.self = names.peerOfMember.get(member);
  }

  /**
   * Replaces the mapping between member ids and addresses. This member keeps its original address.
   */
  public void name(List<LogOptions.Member> members) {
    names = new Names(members);
  }

  public PeerId self() {
    return self;
  }

  /** Returns this member's zero-based position in the member list. */
  public int position() {
    return Math.max(0, names.places.indexOf(self));
  }

  /**
   * Returns the zero-based position that this member would have in the member list if the member
   * {@code other} were removed.
   */
  public int rankWithout(String other) {
    Names now = names;
    int position = Math.max(0, now.places.indexOf(self));
    int without = now.places.indexOf(now.peerOfMember.get(other));
    return without >= 0 && position > without ? position - 1 : position;
  }

  /** Returns the bootstrap configuration, in which all members vote. */
  public Configuration configuration() {
    return new Configuration(names.memberOfPeer.keySet());
  }

  /** Returns the address of the member with this id, or null if there is no such member. */
  public PeerId peerOf(String id) {
    return id.equals(member) ? self : names.peerOfMember.get(id);
  }

  /** Returns a peer's member id, its address if the id is unknown, or "" for no peer. */
  public String memberOf(PeerId peer) {
    if (peer == null || peer.isEmpty()) {
      return "";
    }
    return peer.equals(self) ? member : names.memberOfPeer.getOrDefault(peer, peer.toString());
  }

  public static LogMembers members(Collection<PeerId> voters, Collection<PeerId> learners) {
    return new LogMembers(addresses(voters), addresses(learners));
  }

  private static Set<LogMembers.Address> addresses(Collection<PeerId> peers) {
    Set<LogMembers.Address> addresses = new LinkedHashSet<>();
    peers.forEach(
        peer -> addresses.add(new LogMembers.Address(plain(peer.getIp()), peer.getPort())));
    return addresses;
  }

  public static Configuration configuration(LogMembers members) {
    return new Configuration(peers(members.voters()), peers(members.learners()));
  }

  public static List<PeerId> peers(Collection<LogMembers.Address> addresses) {
    return addresses.stream().map(address -> peer(address.host(), address.port())).toList();
  }

  /**
   * Creates a peer id. An IPv6 host is put in brackets, because SOFAJRaft stores addresses as
   * strings and cannot parse it otherwise.
   */
  private static PeerId peer(String host, int port) {
    return new PeerId(host.indexOf(':') < 0 ? host : "[" + host + "]", port);
  }

  /** Strips the brackets from an IPv6 address. */
  static String plain(String host) {
    return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
  }
}
