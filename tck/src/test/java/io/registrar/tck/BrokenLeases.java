package io.registrar.tck;

import io.registrar.spi.Candidate;
import io.registrar.spi.Election;
import io.registrar.spi.StorageException;
import io.registrar.tck.plain.LeasedPlainStorageProvider;
import io.registrar.tck.plain.PlainLease;
import io.registrar.tck.plain.PlainStore;

/** Elections by a lease, each with a fault that shows only over time. */
final class BrokenLeases {
  private BrokenLeases() {}

  /** After seven seconds the renewals are no longer committed, and still count as done. */
  public static class StopsRenewingUnawares extends LeasedPlainStorageProvider {
    @Override
    protected Election election(PlainStore store) {
      return new PlainLease(store) {
        @Override
        protected boolean renew(Row won) throws StorageException {
          return now() > won.until() + 4_000 || super.renew(won);
        }
      };
    }
  }

  /** The lease ends, honestly, after its first period. */
  public static class GivesUpInsteadOfRenewing extends LeasedPlainStorageProvider {
    @Override
    protected Election election(PlainStore store) {
      return new PlainLease(store) {
        @Override
        protected boolean renew(Row won) throws StorageException {
          return now() < won.until() - 500;
        }
      };
    }
  }

  /** A deposal does not compare the identity. */
  public static class DeposesWhoeverLeads extends LeasedPlainStorageProvider {
    @Override
    protected Election election(PlainStore store) {
      return new PlainLease(store) {
        @Override
        protected boolean isNamed(Row row, String identity) {
          return true;
        }
      };
    }
  }

  /** A deposal compares the term alone. */
  public static class DeposesDespiteRenewals extends LeasedPlainStorageProvider {
    @Override
    protected Election election(PlainStore store) {
      return new PlainLease(store) {
        @Override
        protected boolean isUnrenewed(Row seen, Row row) {
          return row.term() == seen.term();
        }
      };
    }
  }

  /** The release names the candidate, and not the term. */
  public static class ReleasesByName extends LeasedPlainStorageProvider {
    @Override
    protected Election election(PlainStore store) {
      return new PlainLease(store) {
        @Override
        protected boolean releases(Row won, Row row, boolean again) {
          return row.holder().equals(won.holder());
        }
      };
    }
  }

  /** The first release has no condition. */
  public static class ReleasesWhatItHasLost extends LeasedPlainStorageProvider {
    @Override
    protected Election election(PlainStore store) {
      return new PlainLease(store) {
        @Override
        protected boolean releases(Row won, Row row, boolean again) {
          return !again;
        }
      };
    }
  }

  /** A renewal that changes no row counts as done. */
  public static class IgnoresTheRowCount extends LeasedPlainStorageProvider {
    @Override
    protected Election election(PlainStore store) {
      return new PlainLease(store) {
        @Override
        protected boolean renew(Row won) throws StorageException {
          super.renew(won);
          return true;
        }

        @Override
        protected boolean hasRunOut(long renewed) {
          return false;
        }
      };
    }
  }

  /** A renewal writes its own row back, whoever holds the lease. */
  public static class RenewsOverItsSuccessor extends LeasedPlainStorageProvider {
    @Override
    protected Election election(PlainStore store) {
      return new PlainLease(store) {
        @Override
        protected boolean renew(Row won) throws StorageException {
          return update(row -> row.until() > 0, row -> won.until(now() + MILLIS)).isPresent();
        }

        @Override
        protected boolean hasRunOut(long renewed) {
          return false;
        }
      };
    }
  }

  /** Only an answer of the engine ends the lead. */
  public static class LeadsWhileTheEngineIsSilent extends LeasedPlainStorageProvider {
    @Override
    protected Election election(PlainStore store) {
      return new PlainLease(store) {
        @Override
        protected boolean hasRunOut(long renewed) {
          return false;
        }
      };
    }
  }

  /** The preference for a successor never ends. */
  public static class WaitsForItsSuccessorForEver extends LeasedPlainStorageProvider {
    @Override
    protected Election election(PlainStore store) {
      return new PlainLease(store) {
        @Override
        protected long reservedUntil() {
          return Long.MAX_VALUE;
        }
      };
    }
  }

  /** An announcement takes a place in the queue. */
  public static class ReservesForTheAnnounced extends LeasedPlainStorageProvider {
    @Override
    protected Election election(PlainStore store) {
      return new PlainLease(store) {
        @Override
        public void announce(Candidate standby) {
          try {
            update(row -> true, row -> new Row(row.term(), Long.MAX_VALUE, standby, true));
          } catch (StorageException e) {
            throw new IllegalStateException(e);
          }
        }
      };
    }
  }
}
