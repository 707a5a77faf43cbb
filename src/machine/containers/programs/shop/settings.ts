// How the shop's programs are configured: by environment variables, by files that variables name, or by one file.
import type { FileSystem } from "../../files/filesystem.ts"

export interface Setting {
  readonly description: string
  /** A setting without a default is required. */
  readonly defaultValue?: string
  /** What a valid value looks like, and how an error message describes it. */
  readonly format?: readonly [pattern: RegExp, description: string]
}

export type Settings = Readonly<Record<string, string>>

export const numeric = (defaultValue: number, description: string): Setting => ({
  description,
  defaultValue: String(defaultValue),
  format: [/^\d{1,6}$/, "a number"],
})

export const port = (defaultValue: number, description: string): Setting => ({
  description,
  defaultValue: String(defaultValue),
  format: [/^([1-9]\d{0,3}|[1-5]\d{4}|6[0-4]\d{3}|65[0-4]\d\d|655[0-2]\d|6553[0-5])$/, "a port number"],
})

export const commonSettings: Readonly<Record<string, Setting>> = {
  LISTEN_ADDRESS: { description: "address to listen on", defaultValue: "0.0.0.0" },
  PORT: port(8080, "port to listen on"),
  STARTUP_SECONDS: numeric(0, "time to warm up before listening"),
  SHUTDOWN_DELAY_SECONDS: numeric(0, "time to keep accepting requests after SIGTERM"),
  LOG_LEVEL: {
    description: "debug, info, warn or error",
    defaultValue: "info",
    format: [/^(debug|info|warn|error)$/, "debug, info, warn or error"],
  },
}

const defaultConfigFile = "/etc/shop/shop.env"

export function helpFor(settings: Readonly<Record<string, Setting>>): string {
  const lines = Object.entries(settings).map(([name, { description, defaultValue }]) => {
    const note = defaultValue === undefined ? " (required)" : defaultValue === "" ? "" : ` (default ${defaultValue})`
    return `  ${name.padEnd(24)}${description}${note}\n`
  })
  return `Each setting is read at startup from the variable NAME, from the file that NAME_FILE names,
or from a NAME=value line in CONFIG_FILE (default ${defaultConfigFile}).\n\n${lines.join("")}`
}

function parseConfigFile(text: string): Settings {
  const lines = text.matchAll(/^[ \t]*(\w+)[ \t]*=(.*)$/gm)
  return Object.fromEntries(Array.from(lines, ([, name, value = ""]) => [name, value.trim().replace(/^"(.*)"$/, "$1")]))
}

/** The value of every setting, or the first error. */
export function readSettings(
  settings: Readonly<Record<string, Setting>>,
  env: Settings,
  files: Pick<FileSystem, "read">,
): { readonly values: Settings } | { readonly error: string } {
  const configFile = env["CONFIG_FILE"]
  const config = files.read(configFile || defaultConfigFile)
  if (configFile && config === undefined) return { error: `cannot read CONFIG_FILE ${configFile}` }
  const given = { ...parseConfigFile(config ?? ""), ...env }
  const values: Record<string, string> = {}
  for (const [name, { defaultValue, description, format }] of Object.entries(settings)) {
    const file = env[name] ? undefined : given[`${name}_FILE`]
    const content = file ? files.read(file)?.trimEnd() : given[name]
    if (file && content === undefined) return { error: `cannot read ${name}_FILE ${file}` }
    const value = content || defaultValue
    if (value === undefined) return { error: `required setting ${name} is missing (${description})` }
    if (format && !format[0].test(value))
      return { error: `invalid setting ${name}=${JSON.stringify(value)}: must be ${format[1]}` }
    values[name] = value
  }
  return { values }
}
