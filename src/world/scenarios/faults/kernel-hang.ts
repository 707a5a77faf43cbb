import { millis } from "../../../core/base/time.ts"
import { noSettings, toHosts } from "./actions.ts"
import type { MachineFault } from "./fault.ts"

/** Freezes a machine's kernel. Nothing on it responds or exits, and afterwards it resumes where it stopped. */
export const kernelHang: MachineFault = {
  hits: "machines",
  roles: ["worker", "control-plane", "etcd"],
  silences: true,
  reinjectAfter: millis(1),
  settings: noSettings,
  begin: ({ machines }) => toHosts(machines, { type: "host/hang" }),
  end: ({ machines }) => toHosts(machines, { type: "host/resume" }),
}
