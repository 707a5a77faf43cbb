// Images of programming languages. They have a shell and can print their version; only Node.js runs code.
import type { ProcessConfig } from "../programs/contract.ts"
import { serverOptions } from "../../options/server.ts"
import { isLoopbackList } from "../programs/servers/handler.ts"
import { defineImage, official, ownedBy, type Description, type Starter } from "./description.ts"
import type { Image } from "./image.ts"
import { variantsWith } from "./releases.ts"
import { ends, ignoredOptions, serves } from "./starters.ts"

/** Without arguments an interpreter reads its standard input, and exits at once if there is none. */
const interpreter: Starter = (process) =>
  process.argv.slice(1).every((word) => word === "-a") && !process.reads?.stdin ? ends(process, "", 0) : undefined

const python: Starter = (process) => {
  const [, ...args] = process.argv.filter((word) => word !== "-u")
  return /^-m ?http\.server( |$)/.test(args.join(" "))
    ? httpServer(process, args.slice(args[0] === "-m" ? 2 : 1))
    : interpreter(process)
}

function httpServer(process: ProcessConfig, args: readonly string[]): ReturnType<Starter> {
  const options = serverOptions(args, { valued: "db", long: { directory: "d", bind: "b" } })
  const [port, address] = [Number(options.rest[0] ?? 8000), options.value("b") ?? "0.0.0.0"]
  if (!Number.isInteger(port)) return undefined
  return serves(process, [port], {
    root: options.value("d") ?? process.directory,
    isLoopbackOnly: isLoopbackList(address),
    fileServer: "python",
    access: "common",
    greeting: `${options.notice}Serving HTTP on ${address} port ${port} (http://${address}:${port}/) ...\n`,
    taken: "OSError: [Errno 98] Address already in use\n",
    ignoresTerm: true,
  })
}

/** The full variants are based on buildpack-deps. */
const buildTools = ["g++", "gcc", "git", "make"]

const java = {
  tags: /^(latest|([6-9]|1\d|2[0-6])([.u_+]\d+)*(-ea|-b\d+)?(-(jdk|jre|slim|headless|alpine(-?3\.\d+)?|oracle(linux\d)?|al2(023)?|ubi\d+-minimal|jessie|stretch|buster|bullseye|bookworm|focal|jammy|noble))*)$/,
  sizeBytes: 200_000_000,
  system: "debian",
  cmd: ["jshell"],
  tools: ["curl", "jar", "java", "javac", "jlink", "keytool", "ps", "wget"],
  programs: { jshell: interpreter },
} as const

const descriptions: readonly Description[] = [
  {
    repository: official("python"),
    tags: {
      series: {
        "2.7": 18,
        "3.4": 10,
        "3.5": 10,
        "3.6": 15,
        "3.7": 17,
        "3.8": 20,
        "3.9": 25,
        "3.10": 20,
        "3.11": 15,
        "3.12": 13,
        "3.13": 13,
        "3.14": 4,
      },
      variants: variantsWith(),
    },
    sizeBytes: 380_000_000,
    system: "debian",
    cmd: ["python3"],
    env: (version) => ({ PYTHON_VERSION: version }),
    tools: ["pip", "pip3"],
    fullTools: [...buildTools, "curl", "ps", "wget"],
    programs: { python, python3: python },
  },
  {
    repository: official("node"),
    tags: {
      series: {
        0: 12,
        4: 9,
        5: 12,
        6: 17,
        7: 10,
        8: 17,
        9: 11,
        10: 24,
        11: 15,
        12: 22,
        13: 14,
        14: 21,
        15: 14,
        16: 20,
        17: 9,
        18: 20,
        19: 9,
        20: 20,
        21: 7,
        22: 22,
        23: 11,
        24: 15,
        25: 9,
      },
      anyPatch: true,
      aliases: {
        lts: "24",
        current: "25",
        krypton: "24",
        jod: "22",
        iron: "20",
        hydrogen: "18",
        gallium: "16",
        fermium: "14",
        erbium: "12",
        dubnium: "10",
        carbon: "8",
        boron: "6",
        argon: "4",
      },
      variants: variantsWith(),
    },
    sizeBytes: 400_000_000,
    system: "debian",
    accounts: { node: 1_000 },
    owners: { "/home/node": ownedBy(1_000) },
    entrypoint: ["docker-entrypoint.sh"],
    cmd: ["node"],
    env: (version) => ({ NODE_VERSION: version }),
    tools: ["node", "npm", "npx", "yarn", "corepack"],
    fullTools: [...buildTools, "python3", "curl", "ps", "wget"],
  },
  {
    repository: official("golang"),
    tags: {
      series: {
        "1.4": 3,
        "1.5": 4,
        "1.6": 4,
        "1.7": 6,
        "1.8": 7,
        "1.9": 7,
        "1.10": 8,
        "1.11": 13,
        "1.12": 17,
        "1.13": 15,
        "1.14": 15,
        "1.15": 15,
        "1.16": 15,
        "1.17": 13,
        "1.18": 10,
        "1.19": 13,
        "1.20": 14,
        "1.21": 13,
        "1.22": 12,
        "1.23": 12,
        "1.24": 13,
        "1.25": 9,
        "1.26": 2,
      },
      variants: variantsWith(),
    },
    sizeBytes: 300_000_000,
    system: "debian",
    owners: { "/go": ownedBy(0, 0o1777) },
    workingDir: "/go",
    cmd: ["bash"],
    env: (version) => ({ GOLANG_VERSION: version, GOPATH: "/go" }),
    tools: ["go"],
    fullTools: [...buildTools, "curl", "ps", "wget"],
  },
  {
    repository: official("ruby"),
    tags: {
      series: {
        "2.1": 10,
        "2.2": 10,
        "2.3": 8,
        "2.4": 10,
        "2.5": 9,
        "2.6": 10,
        "2.7": 8,
        "3.0": 7,
        "3.1": 7,
        "3.2": 10,
        "3.3": 10,
        "3.4": 9,
        "4.0": 2,
      },
      variants: variantsWith(),
    },
    sizeBytes: 390_000_000,
    system: "debian",
    cmd: ["irb"],
    env: (version) => ({ RUBY_VERSION: version }),
    tools: ["bundle", "gem", "ruby"],
    fullTools: [...buildTools, "curl", "ps", "wget"],
    programs: { irb: interpreter },
  },
  {
    repository: official("php"),
    tags: {
      series: {
        "5.6": 40,
        "7.0": 33,
        "7.1": 33,
        "7.2": 34,
        "7.3": 33,
        "7.4": 33,
        "8.0": 30,
        "8.1": 34,
        "8.2": 30,
        "8.3": 30,
        "8.4": 20,
        "8.5": 5,
      },
      variants: variantsWith("apache", "cli", "fpm", "zts"),
    },
    sizeBytes: 180_000_000,
    system: "debian",
    cmd: ["php", "-a"],
    env: (version) => ({ PHP_VERSION: version }),
    tools: ["curl", "a2enmod", "docker-php-ext-configure", "docker-php-ext-enable", "docker-php-ext-install", "pecl"],
    owners: { "/var/www/html": ownedBy(33, 0o1777) },
    commandByVariant: { apache: ["apache2-foreground"], fpm: ["php-fpm"] },
    programs: {
      php: interpreter,
      "apache2-foreground": (process) =>
        serves(process, [80], {
          root: "/var/www/html",
          fileServer: "php",
          access: "combined",
          greeting: `${ignoredOptions(process)}Orrery: running PHP is not simulated\n`,
        }),
      "php-fpm": (process) =>
        serves(process, [9000], { greeting: `${ignoredOptions(process)}Orrery: running PHP is not simulated\n` }),
    },
  },
  ...["openjdk", "eclipse-temurin", "amazoncorretto"].map((name) => ({ ...java, repository: official(name) })),
]

export const languages: readonly Image[] = descriptions.map(defineImage)
