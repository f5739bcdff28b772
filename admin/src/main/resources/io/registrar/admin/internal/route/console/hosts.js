/** Host names and addresses, which have several spellings. */

/** One spelling for each: lower case, and an IPv6 address in its shortest form. */
export function plainHost(host) {
  const bare = host.toLowerCase().replace(/^\[(.*)]$/, "$1");
  return /^[0-9a-f:.]*:[0-9a-f:.]*$/.test(bare) && URL.canParse(`http:[${bare}]`) ? new URL(`http:[${bare}]`).hostname.slice(1, -1) : bare;
}

/** The host name and the address in the ID of a machine's record. */
export function hostsOf(id) {
  return id.split("@").filter(Boolean).map(plainHost);
}

export function withPort(host, port) {
  return `${host.includes(":") && !host.startsWith("[") ? `[${host}]` : host}:${port}`;
}
