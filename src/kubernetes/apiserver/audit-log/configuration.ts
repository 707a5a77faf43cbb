// The flags of the audit log.
import type { Flags } from "../../../machine/config/flags.ts"
import { fail, type Startup } from "../../../machine/config/startup.ts"
import { loadPolicy, type AuditRule } from "./policy.ts"

export interface AuditConfig {
  readonly rules: readonly AuditRule[]
  /** `--audit-log-path`. "-" is standard output. */
  readonly path: string
  readonly format: "json" | "legacy"
  /** The size at which the file is rotated, and how many rotated files are kept for how long. 0 days is forever. */
  readonly bytesMax: number
  readonly backupsMax: number
  readonly daysMax: number
}

/** The log is held in memory, so these apply however large `--audit-log-maxsize` and `--audit-log-maxbackup` are. */
const megabytesMax = 4
const backupsMax = 3

const modes = ["batch", "blocking", "blocking-strict"]

/** Null unless there is both a policy and a log. */
export function auditOf(startup: Startup, flags: Flags): AuditConfig | null {
  const [policy, path] = [flags.text("audit-policy-file"), flags.text("audit-log-path")]
  const [format = "json", mode = "blocking"] = [flags.text("audit-log-format"), flags.text("audit-log-mode")]
  const limit = (flag: string, fallback: number): number => {
    const value = flags.number(flag) ?? fallback
    return value < 0 ? fail(`--${flag} ${value} can't be a negative number`) : value
  }
  const limits = {
    bytesMax: Math.min(limit("audit-log-maxsize", 0) || megabytesMax, megabytesMax) * 1_024 * 1_024,
    backupsMax: Math.min(limit("audit-log-maxbackup", 0) || backupsMax, backupsMax),
    daysMax: limit("audit-log-maxage", 366),
  }
  if (!modes.includes(mode)) fail(`invalid audit log mode ${mode}, allowed modes are "${modes.join(",")}"`)
  if (format !== "json" && format !== "legacy")
    fail(`invalid audit log format ${format}, allowed formats are "legacy,json"`)
  flags.assume({ "audit-log-version": "audit.k8s.io/v1", "audit-log-compress": "false" })
  const rules = policy ? loadPolicy(startup, policy) : undefined
  if (!rules || !path) return null
  if (path !== "-")
    startup.log(
      "I",
      `audit.go:517] Orrery rotates the audit log at ${megabytesMax} MiB at the latest, and keeps at most ${backupsMax} old files`,
    )
  return { rules, path, format, ...limits }
}
