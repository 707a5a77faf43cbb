// The files of HAProxy on the load balancer's machine.
import { haproxyConfigPath } from "../settings.ts"

/** The disk entry that marks the package as installed. */
export const haproxyPackageKey = "dpkg/haproxy"

/** Like the file in Debian's package, it listens nowhere, and makes HTTP the default mode. */
const packaged = `global
    log /dev/log local0
    user haproxy
    group haproxy

defaults
    log global
    mode http
    timeout connect 5s
    timeout client 1h
    timeout server 1h
`

const forApiServers = (servers: Readonly<Record<string, string>>): string => `
frontend kubernetes
    bind *:6443
    mode tcp
    option tcplog
    default_backend apiservers

backend apiservers
    mode tcp
    balance roundrobin
    retries 1
    option redispatch
    option httpchk GET /readyz
    http-check expect status 200
    timeout check 10s
${Object.entries(servers)
  .map(([name, address]) => `    server ${name} ${address}:6443 check check-ssl verify none\n`)
  .join("")}`

/** `apiServers` has their addresses by name. Without them, HAProxy is only installed. */
export const haproxyFiles = (apiServers?: Readonly<Record<string, string>>): Readonly<Record<string, unknown>> => ({
  [haproxyPackageKey]: true,
  [haproxyConfigPath]: packaged + (apiServers ? forApiServers(apiServers) : ""),
})
