package dev.lockstep.cli.s3;

import dev.lockstep.server.store.ObjectStore;
import dev.lockstep.server.store.StoreLocation;

/** The service provider through which the server finds {@link S3Store}. */
public final class S3Provider implements ObjectStore.Provider {
  @Override
  public ObjectStore open(StoreLocation location, boolean patient) {
    return new S3Store(location, patient);
  }
}
