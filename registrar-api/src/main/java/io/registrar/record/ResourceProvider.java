package io.registrar.record;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * [For embedders] A provider of resources beside the agents themselves, such as external storage.
 *
 * @param id its id, never reused
 * @param type what sort of provider it is; may be empty
 * @param name its display name; may be empty
 * @param state its state; a removed provider can never be readmitted
 */
public record ResourceProvider(String id, String type, String name, State state) {
  /** Resource providers, under their ids. */
  public static final RecordType<ResourceProvider> TYPE =
      RecordType.json("resource-provider", ResourceProvider.class, ResourceProvider::id);

  /** Whether a provider is admitted or removed. */
  public enum State {
    @JsonProperty("ADMITTED")
    ADMITTED,
    @JsonProperty("REMOVED")
    REMOVED
  }

  /**
   * @throws IllegalArgumentException if the id or the state is missing
   */
  public ResourceProvider {
    if (id == null || state == null) {
      throw new IllegalArgumentException("a resource provider must have an id and a state");
    }
    type = type == null ? "" : type;
    name = name == null ? "" : name;
  }

  /** A permanently removed copy. */
  public ResourceProvider removed() {
    return new ResourceProvider(id, type, name, State.REMOVED);
  }
}
