import type { HostProcess } from "../../../machine/containers/host/processes.ts"

export interface Column {
  readonly head: string
  /** The least width. */
  readonly width?: number
  readonly isRight?: boolean
}

/** A table as procps and util-linux print it, with one space between the columns. */
export function aligned(columns: readonly Column[], rows: readonly (readonly string[])[], hasHeader: boolean): string {
  const all = hasHeader ? [columns.map(({ head }) => head), ...rows] : rows
  const widths = columns.map(({ width = 0 }, i) => Math.max(width, ...all.map((row) => row[i]?.length ?? 0)))
  const cell = (text: string, i: number): string => text[columns[i]?.isRight ? "padStart" : "padEnd"](widths[i] ?? 0)
  return all.map((row) => `${row.map(cell).join(" ").trimEnd()}\n`).join("")
}

/** The node's /etc/passwd names a user, whatever the image calls it. */
export const userNameOf = ({ uid }: HostProcess): string =>
  uid === 0 ? "root" : uid === 65_534 ? "nobody" : String(uid)

export const commandLineOf = ({ argv }: HostProcess): string => argv.join(" ").replaceAll("\n", " ")
