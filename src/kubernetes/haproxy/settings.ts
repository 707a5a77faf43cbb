// What HAProxy does, as read from its configuration. https://docs.haproxy.org/2.6/configuration.html
import { seconds, type Micros } from "../../core/base/time.ts"

export const haproxyVersion = "2.6.12"
export const haproxyConfigPath = "/etc/haproxy/haproxy.cfg"
export const haproxyLogPath = "/var/log/haproxy.log"

export interface Settings {
  readonly listeners: readonly Listener[]
  readonly backends: readonly Backend[]
}

/** One `bind` of a frontend. */
export interface Listener {
  readonly frontend: string
  /** Empty for all addresses. */
  readonly address: string
  readonly port: number
  readonly mode: "tcp" | "http"
  /** Empty if the frontend has none. */
  readonly backend: string
  /** Whether each connection is logged when it ends. */
  readonly logs: boolean
}

export interface Backend {
  readonly name: string
  readonly balance: "roundrobin" | "leastconn" | "source" | "first"
  /** How often a failed connection attempt is repeated, and whether it then goes to another server. */
  readonly retries: number
  readonly redispatch: boolean
  readonly connectTimeout: Micros
  readonly checkTimeout: Micros
  /** `option httpchk`. Without it, a check only opens a connection. */
  readonly httpCheck?: HttpCheck
  readonly servers: readonly Server[]
}

export interface HttpCheck {
  readonly path: string
  /** The ranges of statuses that pass. */
  readonly statuses: readonly (readonly [from: number, to: number])[]
  /** `http-check connect ssl` */
  readonly usesTls: boolean
}

export interface Server {
  /** "BACKEND/NAME" */
  readonly id: string
  readonly name: string
  readonly address: string
  /** 0 stands for the port that the client connected to. */
  readonly port: number
  readonly check: boolean
  /** 0 stands for `port`. */
  readonly checkPort: number
  readonly checkUsesTls: boolean
  readonly inter: Micros
  readonly rise: number
  readonly fall: number
  readonly backup: boolean
  readonly disabled: boolean
  /** With 0, the server gets no new connections. */
  readonly weight: number
  /** `on-marked-down shutdown-sessions` */
  readonly closesWhenDown: boolean
}

export const defaultServer: Omit<Server, "id" | "name" | "address" | "port"> = {
  check: false,
  checkPort: 0,
  checkUsesTls: false,
  inter: seconds(2),
  rise: 2,
  fall: 3,
  backup: false,
  disabled: false,
  weight: 1,
  closesWhenDown: false,
}

/**
 * The settings of a load balancer without a configuration file (profiles 1 and 2). The timeouts and retries are those of
 * kubeadm's high availability guide.
 */
export function fixedSettings(port: number, addresses: readonly string[]): Settings {
  const backend = "apiservers"
  const servers = addresses.map((address, i): Server => {
    const name = `control-plane-${i + 1}`
    return { ...defaultServer, id: `${backend}/${name}`, name, address, port, check: true, checkUsesTls: true }
  })
  return {
    listeners: [{ frontend: "kubernetes", address: "", port, mode: "tcp", backend, logs: false }],
    backends: [
      {
        name: backend,
        balance: "roundrobin",
        retries: 1,
        redispatch: true,
        connectTimeout: seconds(5),
        checkTimeout: seconds(10),
        httpCheck: { path: "/readyz", statuses: [[200, 200]], usesTls: false },
        servers,
      },
    ],
  }
}
