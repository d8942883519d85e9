package dev.lockstep.server.log.jraft.transport;

import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import dev.lockstep.server.log.StateMachine;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Carries questions between state machines, past the engine. Thread-safe. */
public final class PeerQuestions {
  private static final int ANSWER_MILLIS = 2_000;

  private static final ErrorResponse NO_ANSWER =
      ErrorResponse.newBuilder().setErrorCode(RaftError.EBUSY.getNumber()).build();

  private final Map<String, StateMachine> machines = new ConcurrentHashMap<>();

  /** Runs a task that may block, or returns false. */
  private final Predicate<Runnable> threads;

  PeerQuestions(Predicate<Runnable> threads) {
    this.threads = threads;
  }

  /** Lets a state machine answer until its group is released. */
  public void answerWith(String group, StateMachine machine) {
    machines.put(group, machine);
  }

  void forget(String group) {
    machines.remove(group);
  }

  /** See {@link dev.lockstep.server.log.ReplicatedLog#ask}. */
  public static void ask(
      RaftRpcClient client, Endpoint to, byte[] question, Consumer<Optional<byte[]>> whenDone) {
    client.invokeAsync(
        to,
        BytesValue.of(ByteString.copyFrom(question)),
        null,
        (reply, failure) ->
            whenDone.accept(
                reply instanceof Any answer
                    ? Optional.of(answer.getValue().toByteArray())
                    : Optional.empty()),
        ANSWER_MILLIS);
  }

  void receive(String group, BytesValue question, PeerAnswer reply) {
    StateMachine machine = machines.get(group);
    if (machine == null || !threads.test(() -> answer(machine, question, reply))) {
      reply.sendResponse(NO_ANSWER);
    }
  }

  private static void answer(StateMachine machine, BytesValue question, PeerAnswer reply) {
    Optional<byte[]> answer = machine.answer(question.getValue().toByteArray());
    reply.sendResponse(
        answer.isEmpty()
            ? NO_ANSWER
            : Any.newBuilder().setValue(ByteString.copyFrom(answer.get())).build());
  }
}
