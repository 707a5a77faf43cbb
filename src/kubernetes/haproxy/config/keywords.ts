// HAProxy's keywords that Orrery accepts without acting on them. Any other unknown keyword is an error.

const words = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/))

/** Keywords by whether they could change what happens to a connection here. Those that could are reported. */
export interface Keywords {
  readonly harmless: ReadonlySet<string>
  readonly notSimulated: ReadonlySet<string>
}

export const otherSections = words("cache http-errors mailers peers program resolvers ring userlist")

export const globalKeywords: Keywords = {
  harmless: words(`ca-base chroot crt-base daemon description gid group hard-stop-after log-send-hostname log-tag
    master-worker maxconn nbthread node pidfile quiet spread-checks ssl-default-bind-ciphers ssl-default-bind-ciphersuites
    ssl-default-bind-options ssl-default-server-ciphers ssl-default-server-ciphersuites ssl-default-server-options
    ssl-dh-param-file tune.bufsize tune.ssl.default-dh-param uid ulimit-n user`),
  notSimulated: words("external-check insecure-fork-wanted lua-load server-state-file setenv stats"),
}

export const proxyKeywords: Keywords = {
  harmless: words("backlog description enabled errorfile errorfiles fullconn hash-type id maxconn"),
  notSimulated: words(`acl capture compression cookie disabled external-check filter http-after-response http-request
    http-response http-reuse log-format monitor monitor-uri rate-limit redirect retry-on server-template source stats
    stick stick-table tcp-check tcp-request tcp-response use-server use_backend`),
}

export const optionKeywords: Keywords = {
  harmless: words(`abortonclose clitcpka contstats dontlog-normal dontlognull forwardfor http-keep-alive
    http-server-close httpclose log-separate-errors socket-stats splice-auto srvtcpka tcp-smart-accept tcp-smart-connect
    tcpka`),
  notSimulated: words(`allbackups external-check http-buffer-request independent-streams log-health-checks logasap
    mysql-check nolinger persist pgsql-check prefer-last-server redis-check smtpchk`),
}

/** A server's keywords that take no value, and those that take one. */
export const serverFlags: Keywords = {
  harmless: words("enabled no-ssl"),
  notSimulated: words("agent-check check-send-proxy send-proxy send-proxy-v2 ssl"),
}

export const serverValues: Keywords = {
  harmless: words("alpn check-alpn check-sni id init-addr maxconn maxqueue minconn sni"),
  notSimulated:
    words(`addr ca-file cookie crt downinter error-limit fastinter observe on-error on-marked-up resolve-prefer
    resolvers slowstart source track verifyhost`),
}

export const isKnown = ({ harmless, notSimulated }: Keywords, word: string): boolean =>
  harmless.has(word) || notSimulated.has(word)
