/** The system under test: a small master that uses only the public API. */
package io.registrar.campaign.embedder;
