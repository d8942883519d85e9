package dev.lockstep.server.log.jraft.transport;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import java.io.IOException;

/**
 * The member list that travels with every Raft configuration. A configuration takes effect as soon
 * as it is in a member's log, perhaps long before the member applies the list from which it was
 * made. So the member stores the leader's list first, and then knows whom the addresses mean.
 *
 * <p>The list is a field that the engine's messages do not declare, which older versions ignore.
 */
final class AttachedMemberList {
  private static final int FIELD = 1_000;

  private AttachedMemberList() {}

  /** Returns the request, with this member's list if it holds a configuration. */
  static Message attach(Message request, IncarnationCheck check) {
    String list = hasConfiguration(request) ? check.memberList() : "";
    if (list.isEmpty()) {
      return request;
    }
    UnknownFieldSet.Field field =
        UnknownFieldSet.Field.newBuilder()
            .addLengthDelimited(ByteString.copyFromUtf8(list))
            .build();
    return request.toBuilder()
        .setUnknownFields(UnknownFieldSet.newBuilder().addField(FIELD, field).build())
        .build();
  }

  private static boolean hasConfiguration(Message request) {
    if (request instanceof AppendEntriesRequest append) {
      for (int i = 0; i < append.getEntriesCount(); i++) {
        if (append.getEntries(i).getType() == EntryType.ENTRY_TYPE_CONFIGURATION) {
          return true;
        }
      }
    }
    return request instanceof InstallSnapshotRequest;
  }

  static boolean isIn(Message request) {
    return request.getUnknownFields().hasField(FIELD);
  }

  /**
   * Stores the list of a request, if it has one. May block.
   *
   * @return false if that has failed; the request is then answered, and the leader repeats it
   */
  static boolean store(Message request, IncarnationCheck check, PeerAnswer answer) {
    try {
      for (ByteString list : request.getUnknownFields().getField(FIELD).getLengthDelimitedList()) {
        check.storeMemberList(list.toStringUtf8());
      }
      return true;
    } catch (IOException e) {
      PeerWarnings.warn(answer.getRemoteAddress(), "sends members that cannot be stored: " + e);
      answer.sendResponse(
          ErrorResponse.newBuilder()
              .setErrorCode(RaftError.EBUSY.getNumber())
              .setErrorMsg("the members cannot be stored: " + e)
              .build());
      return false;
    }
  }
}
