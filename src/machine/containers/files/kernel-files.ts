// The files under /proc and /sys that a container can read. They are generated when read.
import { capabilityMask, type ProcessSecurity } from "../security.ts"

type Fields = Readonly<Record<string, string>>

/** The fields of /proc/PID/status that show a process's privileges. */
export function statusFields(security: ProcessSecurity): Fields {
  const { uid, gid, groups } = security.user
  const none = "0".repeat(16)
  const bounding = capabilityMask(security)
  const effective = uid === 0 ? bounding : none
  return {
    Uid: [uid, uid, uid, uid].join("\t"),
    Gid: [gid, gid, gid, gid].join("\t"),
    Groups: groups.join(" "),
    CapInh: none,
    CapPrm: effective,
    CapEff: effective,
    CapBnd: bounding,
    CapAmb: none,
    NoNewPrivs: security.noNewPrivileges ? "1" : "0",
    Seccomp: security.seccomp ? "2" : "0",
    Seccomp_filters: security.seccomp ? "1" : "0",
  }
}

export const statusText = (fields: Fields): string =>
  Object.entries(fields)
    .map(([name, value]) => `${name}:\t${value}\n`)
    .join("")

export function processStatusFiles(security: ProcessSecurity, mainPid = 1): Fields {
  const status = statusText(statusFields(security))
  return { [`/proc/${mainPid}/status`]: status, "/proc/self/status": status }
}
