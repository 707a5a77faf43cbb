// Kubernetes' own test image, whose first argument selects a program, and the images that it replaced.
import { seconds } from "../../../core/base/time.ts"
import { stamps } from "../logs.ts"
import { defineImage, type Description, type Starter } from "./description.ts"
import type { Image } from "./image.ts"
import { ends, handledBy, serves, withNotice, ignoringOptions } from "./starters.ts"
import { commandLineOf, flagsOf, isServerName, type ServerName } from "../programs/agnhost/flags.ts"

/** The Go runtime exits with 2 on an unhandled SIGTERM. */
const termCode = 2

const agnhostPause: Starter = (process) =>
  serves(process, [], {
    termCode,
    greeting: "Paused\nSignals registered\n",
    farewell: 'exiting because of signal "terminated"\n',
  })

const liveness: Starter = (process) =>
  serves(process, [8080], { termCode, otherwise: "ok", failsAfterMicros: seconds(10) })

const testWebserver: Starter = (process) =>
  serves(process, [flagsOf("test-webserver", process).int("port", 80)], { termCode, root: "/", fileServer: "go" })

const serveHostname: Starter = (process) => {
  const flags = flagsOf("serve-hostname", process)
  const port = flags.int("port", 9376)
  if (flags.bool("udp") || flags.bool("tcp"))
    return !flags.bool("http", true)
      ? handledBy("rawHostname")(process)
      : ends(process, `${stamps.error} Can't server TCP/UDP mode and HTTP mode at the same time\n`, 1)
  const greeting = `${stamps.error} Serving on port ${port}.\n`
  return serves(process, [port], { otherwise: process.env["HOSTNAME"] ?? "", greeting, ignoresTerm: true })
}

/** A setuid-root program that prints its effective user. The kernel ignores that bit under no_new_privs. */
const noNewPrivs: Starter = (process) =>
  ends(process, `Effective uid: ${process.security.noNewPrivileges ? process.security.user.uid : 0}\n`, 0)

/** The subcommands that keep running. The others are in programs/agnhost/tool.ts. */
const servers: Readonly<Record<ServerName, Starter>> = {
  "crd-conversion-webhook": handledBy("agnhostConversion"),
  "grpc-health-checking": handledBy("grpcHealth"),
  guestbook: handledBy("guestbook"),
  liveness,
  netexec: handledBy("netexec"),
  nettest: handledBy("nettest"),
  pause: agnhostPause,
  porter: handledBy("porter"),
  "serve-hostname": serveHostname,
  "test-webserver": testWebserver,
  webhook: handledBy("agnhostWebhook"),
}

const server =
  (name: ServerName): Starter =>
  (process) => {
    const { flags, notice, error } = commandLineOf(name, process)
    if (error !== undefined) return ends(process, `Error: ${error}\n`, 1)
    const tooHigh = flags.names().find((flag) => flag.endsWith("port") && flags.int(flag, 0) > 65_535)
    if (tooHigh) return ends(process, `listen tcp: address ${flags.text(tooHigh)}: invalid port\n`, 1)
    return withNotice(servers[name](process), notice)
  }

const start: Starter = (process) => {
  const [, name = ""] = process.argv
  return isServerName(name) ? server(name)(process) : undefined
}

const agnhost: Description = {
  repository: "registry.k8s.io/e2e-test-images/agnhost",
  tags: /^2\.([1-6]?\d)(\.\d)?$/,
  sizeBytes: 53_000_000,
  system: "alpine",
  accounts: { "user-defined-in-image": 1_000 },
  files: {
    "/localhost.crt": "Orrery: the content of this certificate is not simulated\n",
    "/localhost.key": "Orrery: the content of this key is not simulated\n",
  },
  entrypoint: ["/agnhost"],
  cmd: ["pause"],
  tools: ["bash", "curl", "dig", "host", "iperf"],
  programs: { agnhost: start, "agnhost-2": start },
}

const single = (name: string, file: string, starter: Starter): Description => ({
  repository: `registry.k8s.io/${name}`,
  tags: /^(latest|v?\d\.\d)$/,
  sizeBytes: 3_000_000,
  cmd: [`/${file}`],
  programs: { [file]: starter },
})

const descriptions: readonly Description[] = [
  agnhost,
  ...["kitten", "nautilus"].map((name) => ({
    ...agnhost,
    repository: `registry.k8s.io/e2e-test-images/${name}`,
    tags: /^1\.\d$/,
    cmd: ["test-webserver"],
    files: { ...agnhost.files, "/data.json": `{\n  "image": "${name}.jpg"\n}\n` },
  })),
  single("e2e-test-images/nonewprivs", "nnp", ignoringOptions(noNewPrivs)),
  single("liveness", "server", server("liveness")),
  single("serve_hostname", "serve_hostname", server("serve-hostname")),
  single("test-webserver", "test-webserver", server("test-webserver")),
]

export const testImages: readonly Image[] = descriptions.map(defineImage)
