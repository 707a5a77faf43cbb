// A stand-in for the dotenv package.
import fs, { readText } from "./fs.ts"
import process from "./process.ts"

const assignment = /^\s*(?:export\s+)?([\w.-]+)\s*=[ \t]*(?:"([^"]*)"|'([^']*)'|([^#\n]*))/gm

const parse = (text: unknown): Record<string, string> =>
  Object.fromEntries(
    Array.from(String(text).matchAll(assignment), ([, name, double, single, bare]) => [
      name,
      double ?? single ?? bare?.trim(),
    ]),
  )

const config = ({ path = ".env", override = false } = {}): { parsed: Record<string, string> } => {
  const parsed = fs.existsSync(path) ? parse(readText(path)) : {}
  for (const name in parsed) if (override || !(name in process.env)) process.env[name] = parsed[name]
  return { parsed }
}

export default { parse, config }
