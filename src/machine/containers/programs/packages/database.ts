// The packages that can be installed, and the files that record which ones a container has.
import type { Disk } from "../../../../core/sim/types.ts"
import { layerOf } from "../../files/disk-layout.ts"
import type { ProcessConfig } from "../contract.ts"

export interface Package {
  /** The executables that it adds. One that is not simulated says so when it is run. */
  readonly programs: readonly string[]
  /** An estimate of its size on disk, with its dependencies. */
  readonly bytes: number
}

export interface PackageFormat {
  /** The file that lists the installed packages, each on a line that starts with `field`. */
  readonly path: string
  readonly field: string
  readonly packages: ReadonlyMap<string, Package>
  /** Other distributions' names, which people try by mistake. Any other package is assumed to exist. */
  readonly absent: readonly string[]
}

/** Megabytes and programs, by the names that provide them. */
type Rows = Readonly<Record<string, readonly [megabytes: number, programs?: string]>>

const packagesOf = (rows: Rows): ReadonlyMap<string, Package> =>
  new Map(
    Object.entries(rows).flatMap(([names, [megabytes, programs]]) =>
      names.split(" ").map((name) => [name, { programs: programs?.split(" ") ?? [], bytes: megabytes * 1e6 }] as const),
    ),
  )

const common: Rows = {
  bash: [2, "bash"],
  "ca-certificates coreutils tzdata": [1],
  curl: [5, "curl"],
  "dumb-init tini": [0.05],
  "fortune fortune-mod": [2],
  gettext: [3, "envsubst gettext msgfmt msgmerge ngettext xgettext"],
  iproute2: [3, "ss"],
  jq: [1, "jq"],
  "mariadb-client": [40, "mysql mysqladmin mariadb mariadb-admin"],
  "netcat-openbsd": [1, "nc"],
  "net-tools": [1, "netstat"],
  nodejs: [60, "node"],
  npm: [70, "node npm npx"],
  openssl: [2, "openssl"],
  "postgresql-client": [4, "psql pg_isready"],
  procps: [2, "ps"],
  tree: [1, "tree"],
  wget: [3, "wget"],
  // People install these to look around. They can be installed, but say that they are not simulated.
  ...Object.fromEntries(
    "htop lsof nano nmap socat strace tcpdump telnet traceroute unzip vim".split(" ").map((name) => [name, [3, name]]),
  ),
  // Dockerfiles often install these without running them.
  "g++": [200, "g++ gcc"],
  gcc: [150, "gcc"],
  git: [14, "git"],
  make: [1, "make"],
  python3: [40, "python3"],
}

export const apkFormat: PackageFormat = {
  path: "/lib/apk/db/installed",
  field: "P:",
  absent: ["bind-utils", "build-essential", "dnsutils", "redis-tools"],
  packages: packagesOf({
    ...common,
    "bind-tools": [8, "dig host nslookup"],
    "build-base": [230, "g++ gcc make"],
    "gcompat libc6-compat": [1],
    envsubst: [1, "envsubst"],
    "iputils iputils-ping": [1, "ping"],
    "busybox-extras": [1, "busybox-extras"],
    kubectl: [55, "kubectl"],
    "mysql-client": [40, "mysql mysqladmin"],
    "procps-ng": [2, "ps"],
    redis: [4, "redis-cli redis-server"],
  }),
}

export const dpkgFormat: PackageFormat = {
  path: "/var/lib/dpkg/status",
  field: "Package: ",
  absent: ["bind-tools", "bind-utils", "build-base", "dig", "nslookup", "ps", "psql", "redis-cli"],
  packages: packagesOf({
    ...common,
    "amqp-tools": [1, "amqp-consume amqp-declare-queue amqp-delete-queue amqp-get amqp-publish"],
    "bind9-dnsutils dnsutils": [8, "dig host nslookup"],
    "build-essential": [300, "g++ gcc make"],
    "default-mysql-client mysql-client": [40, "mysql mysqladmin"],
    "gettext-base": [1, "envsubst gettext ngettext"],
    "iputils-ping": [1, "ping"],
    "netcat-traditional": [1, "nc"],
    "redis-tools": [4, "redis-cli"],
    stress: [1, "stress"],
  }),
}

export const rpmFormat: PackageFormat = {
  path: "/var/lib/rpm/Packages",
  field: "Name: ",
  absent: ["bind-tools", "build-base", "build-essential", "iputils-ping"],
  packages: packagesOf({
    ...common,
    "bind-utils": [8, "dig host nslookup"],
    hostname: [1, "hostname"],
    iproute: [3, "ss"],
    iputils: [1, "ping"],
    "mariadb mysql": [40, "mysql mysqladmin"],
    "nc nmap-ncat": [1, "nc"],
    postgresql: [4, "psql pg_isready"],
    "procps-ng": [2, "ps"],
    redis: [4, "redis-cli"],
  }),
}

/** A minimal init: it runs its arguments as a child, which unlike process 1 is ended by a signal that it does not handle. */
const init = `#!/bin/sh
while [ "\${1#-}" != "$1" ]; do shift; done
"$@" &
child=$!
trap 'kill -TERM $child; wait $child; exit $?' TERM
wait $child
`

/** Books use `fortune` for content that changes. The sayings are our own. */
export const fortune = `#!/bin/sh
case $(( $(date +%s) % 7 )) in
0) echo "The containers of a Pod share one IP address." ;;
1) echo "An emptyDir volume lasts as long as its Pod." ;;
2) echo "A Service selects its Pods by their labels." ;;
3) echo "A failed readiness probe restarts nothing." ;;
4) echo "The scheduler counts requests, not usage." ;;
5) echo "A Pod never moves to another node." ;;
6) echo "Base64 is an encoding, not encryption." ;;
esac
`

/** The packages whose programs are scripts, with the scripts by path. */
export const scriptsOf: ReadonlyMap<string, Readonly<Record<string, string>>> = new Map([
  ["dumb-init", { "/usr/bin/dumb-init": init }],
  ["fortune", { "/usr/bin/fortune": fortune, "/usr/games/fortune": fortune }],
  ["fortune-mod", { "/usr/bin/fortune": fortune, "/usr/games/fortune": fortune }],
  ["tini", { "/sbin/tini": init, "/usr/bin/tini": init }],
])

export const installedIn = ({ field }: PackageFormat, text: string): readonly string[] =>
  text.split("\n").flatMap((line) => (line.startsWith(field) ? line.slice(field.length) : []))

/** A container's configuration with the programs of its packages, which its layer on `disk` may have changed. */
export function withInstalledPrograms(config: ProcessConfig, disk?: Disk): ProcessConfig {
  const format = config.extra.includes("apk") ? apkFormat : config.extra.includes("dnf") ? rpmFormat : dpkgFormat
  const text = disk?.read(layerOf(config.container) + format.path) ?? config.files[format.path]
  if (typeof text !== "string") return config
  // An unknown package is assumed to have a program of its own name.
  const programs = installedIn(format, text).flatMap((name) => format.packages.get(name)?.programs ?? name)
  return { ...config, extra: [...config.extra, ...programs] }
}
