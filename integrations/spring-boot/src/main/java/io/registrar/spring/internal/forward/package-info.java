/**
 * A reverse proxy in the filter chain, by which a standby passes writes on to the leader.
 *
 * <p>{@code docs/forwarding.md} lists how a forwarded request usually differs from one that went
 * straight to the leader. These are the rare differences:
 *
 * <ul>
 *   <li>With the strategy {@code framework}, the added {@code X-Forwarded-For} makes Spring treat
 *       every forwarded request as a proxy's, so a relative redirect has status 303, not 302.
 *   <li>A filter that trusts proxies by their address may accept a client's header only on the
 *       leader. The request is then refused with 421, but the leader's later filters act on that
 *       header first, and may answer it, as with a CORS error.
 *   <li>A request whose body was read past the filters, as by a Tomcat valve, is refused with 421.
 *   <li>A request that a standby's filter answers itself never reaches the leader. The standby
 *       skips a form's malformed fields, where the leader's server may answer 400, and the error
 *       page for an upload may look different. On Jetty, an upload with a wrong password may get
 *       500 in place of 401, with or without forwarding.
 *   <li>A request that a filter dispatches, or turns into a {@code GET}, stays where it arrived. A
 *       {@code Registrar} parameter then gets 503 on a standby.
 *   <li>The answer is read only once the body has been sent, so a controller must not write a large
 *       answer while it still reads. A client that expects {@code 100 Continue} gets it from the
 *       standby, and a client whose body breaks off gets the outcome {@code unknown}.
 *   <li>The added headers count towards the server's limit for headers. A request has one of the
 *       standby's threads from the first byte of its upload to the last of its answer.
 *   <li>Jetty on Boot 4 unpacks a body before any filter if {@code server.compression.enabled} is
 *       set, so that body goes on unpacked. It may also change the case of a well-known header
 *       value, such as a character set.
 *   <li>A {@code SecurityContextRepository} of the application's own under {@code
 *       requireExplicitSave(false)} saves last on the standby, and overwrites what the leader
 *       saved.
 *   <li>For a {@code Host} in {@code server.ssl.server-name-bundles}, the standby asks the leader
 *       for that name's certificate, and also trusts the chain in its own bundle of that name.
 *   <li>The leader answers the standby's {@code OPTIONS} question before its security filters. The
 *       answer tells only whether the instance leads.
 * </ul>
 */
package io.registrar.spring.internal.forward;
