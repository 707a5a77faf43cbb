/**
 * Formats a table as crictl does: columns at least 20 characters wide, with 3 spaces of padding. Upstream:
 * newDefaultTableDisplay.
 */
export function table(rows: readonly (readonly string[])[], minWidth = 20): string {
  const widths = (rows[0] ?? []).map((_, i) => Math.max(minWidth, ...rows.map((row) => (row[i] ?? "").length + 3)))
  return rows
    .map((row) => `${row.map((cell, i) => (i === row.length - 1 ? cell : cell.padEnd(widths[i] ?? 0))).join("")}\n`)
    .join("")
}

const [minute, hour] = [60, 3_600]

/** Formats an age as Docker does. */
export function formatAgo(micros: number): string {
  const seconds = Math.floor(micros / 1_000_000)
  const hours = Math.floor(seconds / hour + 0.5)
  if (seconds < 1) return "Less than a second ago"
  if (seconds < minute) return seconds === 1 ? "1 second ago" : `${seconds} seconds ago`
  if (seconds < 2 * minute) return "About a minute ago"
  if (seconds < hour) return `${Math.floor(seconds / minute)} minutes ago`
  if (hours === 1) return "About an hour ago"
  return hours < 48 ? `${hours} hours ago` : `${Math.floor(hours / 24)} days ago`
}

/** Formats a size in decimal units, with three significant digits. */
export function formatSize(bytes: number): string {
  const units = ["B", "kB", "MB", "GB", "TB"]
  let [size, unit] = [bytes, 0]
  for (; size >= 1_000 && unit < units.length - 1; unit++) size /= 1_000
  return `${Number(size.toPrecision(3))}${units[unit]}`
}
