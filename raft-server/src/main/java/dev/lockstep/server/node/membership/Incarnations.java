package dev.lockstep.server.node.membership;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.server.log.jraft.transport.Incarnation;
import dev.lockstep.server.log.jraft.transport.IncarnationCheck;
import dev.lockstep.server.node.directory.Identity;
import dev.lockstep.server.node.directory.MembersFile;
import dev.lockstep.server.state.MemberList;
import java.io.IOException;

/**
 * Judges peers by the member list of one copy. A peer is a former member if that list lacks its
 * incarnation, and the peer knows no newer list that has it. Thread-safe.
 */
public final class Incarnations implements IncarnationCheck {
  private final Members members;

  public Incarnations(Members members) {
    this.members = members;
  }

  @Override
  public Incarnation own() {
    Identity identity = members.identity();
    MemberList list = members.list();
    return new Incarnation(
        identity.node(),
        identity.incarnation(),
        members.rowIn(list).isPresent() ? list.version() : 0);
  }

  @Override
  public boolean isFormer(Incarnation peer) {
    MemberList list = members.list();
    if (peer.member().isEmpty() || list.version() == 0 || peer.listVersion() > list.version()) {
      return false;
    }
    for (ClusterMember row : list.members()) {
      if (row.id().equals(peer.member())) {
        // A founder's row has no incarnation until a leader has asked for it.
        return !row.incarnation().isEmpty() && !row.incarnation().equals(peer.id());
      }
    }
    return true;
  }

  @Override
  public String memberList() {
    MemberList list = members.list();
    return list.version() == 0 ? "" : new MembersFile.Content(list, true).text();
  }

  @Override
  public void storeMemberList(String text) throws IOException {
    members.store(MembersFile.Content.parse(text).list());
  }
}
