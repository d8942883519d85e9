package dev.lockstep.server.log.jraft.transport;

import com.alipay.sofa.jraft.rpc.RaftRpcFactory;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.SPI;

/** Makes SOFAJRaft use {@link RaftRpcClient}. SOFAJRaft loads this class as a service provider. */
@SPI(name = "lockstep", priority = 1)
public final class PeerRpcFactory implements RaftRpcFactory {
  @Override
  public void registerProtobufSerializer(String className, Object... arguments) {
    // Nothing needs registering, because PeerMessage already lists all message types.
  }

  @Override
  public RpcClient createRpcClient(ConfigHelper<RpcClient> configuration) {
    return new RaftRpcClient();
  }

  @Override
  public RpcServer createRpcServer(Endpoint address, ConfigHelper<RpcServer> configuration) {
    throw new UnsupportedOperationException("PeerServer is the server");
  }
}
