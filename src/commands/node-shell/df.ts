import { nodeResourcesOf } from "../../machine/containers/resources/cgroups.ts"
import { nodeStorageOf } from "../../machine/containers/resources/storage.ts"
import { tabulate } from "../../machine/command-kit/tabwriter.ts"
import { done, failed } from "../../machine/shell/commands/contract.ts"
import { humanSize } from "../../machine/shell/commands/ls.ts"
import { withOptions } from "../../machine/shell/commands/options.ts"
import { statusOf, whyUnreadable } from "../../machine/shell/permissions.ts"
import type { TerminalCommand, TerminalCommandContext } from "../../machine/terminal/machine.ts"

const spec = { flags: "hkPT", long: { "human-readable": "h", portability: "P", "print-type": "T" } }

/** `df` for a node's one disk, which the kubelet also measures for eviction. Mounted volumes are not listed. */
export const df: TerminalCommand = withOptions(
  "df",
  spec,
  ({ has, rest }, { context, files }: TerminalCommandContext) => {
    const node = nodeResourcesOf(context.disk)
    if (!node) return failed("df", "the size of the disk is not simulated until the kubelet has started")
    const used = nodeStorageOf(context.disk, node)
    const amount = (bytes: number): string => (has("h") ? humanSize(bytes) : String(Math.ceil(bytes / 1_024)))
    const row = (device: string, type: string, ...cells: readonly string[]): string =>
      [device, ...(has("T") ? [type] : []), ...cells].join("\t")
    const head = row(
      "Filesystem",
      "Type",
      has("h") ? "Size" : "1K-blocks",
      "Used",
      has("h") ? "Avail" : "Available",
      "Use%",
      "Mounted on",
    )
    const sizes = [node.diskBytes, used, Math.max(0, node.diskBytes - used)].map(amount)
    const disk = row("/dev/vda1", "ext4", ...sizes, `${Math.min(100, Math.ceil((100 * used) / node.diskBytes))}%`, "/")
    const paths = rest.length === 0 ? ["/"] : rest
    const missing = paths.filter((path) => !statusOf(files, path) && !files.isUnsimulated?.(path))
    const rows = paths.filter((path) => !missing.includes(path)).map(() => disk)
    const errors = missing.map((path) => `df: ${path}: ${whyUnreadable(files, path)}\n`).join("")
    return done(
      errors === "" ? 0 : 1,
      rows.length > 0 ? tabulate([head, ...rows], { minWidth: 0, padding: 2 }) : "",
      errors,
    )
  },
)
