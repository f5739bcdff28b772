package io.registrar.log.paxos;

/**
 * [For embedders] A member id and its incarnation (disk identity). A vote counts only if the
 * current membership names both. Apache Mesos has no incarnations, and can lose a chosen value to a
 * late vote from a lost disk.
 */
public record Member(MemberId id, Incarnation incarnation) implements Comparable<Member> {
  @Override
  public int compareTo(Member other) {
    int byId = id.compareTo(other.id);
    return byId != 0 ? byId : incarnation.compareTo(other.incarnation);
  }

  @Override
  public String toString() {
    return id + "/" + incarnation;
  }
}
