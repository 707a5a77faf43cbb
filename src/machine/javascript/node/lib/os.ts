import process from "./process.ts"
import { addUnsimulated, facts } from "./system.ts"

const addressOf = (address: string, netmask: string, internal: boolean): object[] => [
  { address, netmask, family: "IPv4", internal },
]

const homedir = (): string => process.env["HOME"] ?? "/root"

const os = {
  EOL: "\n",
  hostname: () => facts.hostname,
  platform: () => "linux",
  type: () => "Linux",
  arch: () => "x64",
  machine: () => "x86_64",
  endianness: () => "LE",
  tmpdir: () => "/tmp",
  homedir,
  uptime: () => facts.uptime + process.uptime(),
  // As in a real container, these describe the machine and not the container's limits.
  totalmem: () => facts.memoryBytes,
  cpus: () => Array.from({ length: facts.cpus }, () => ({ model: "Simulated CPU", speed: 0 })),
  availableParallelism: () => facts.cpus,
  userInfo: () => ({ uid: facts.uid, gid: facts.gid, username: facts.user, homedir: homedir() }),
  networkInterfaces: () => ({
    lo: addressOf("127.0.0.1", "255.0.0.0", true),
    eth0: addressOf(facts.address, "255.255.255.0", false),
  }),
}
addUnsimulated(os, "os.", "release freemem loadavg version getPriority setPriority")

export default os
