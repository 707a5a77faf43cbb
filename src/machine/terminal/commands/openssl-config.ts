// OpenSSL's configuration files, as far as `req -config` and `x509 -extfile` need them.

export class OpensslError extends Error {}

type Section = ReadonlyMap<string, string>

/** Settings by section. Those before the first heading are under "". */
export type Config = ReadonlyMap<string, Section>

export function parseConfig(text: string): Config {
  let section = new Map<string, string>()
  const config = new Map([["", section]])
  for (const [index, raw] of text.split("\n").entries()) {
    const line = raw.replace(/#.*/, "").trim()
    const heading = /^\[(.*)\]$/.exec(line)?.[1]?.trim()
    const equals = line.indexOf("=")
    if (heading !== undefined) config.set(heading, (section = new Map(config.get(heading))))
    else if (equals > 0) section.set(line.slice(0, equals).trim(), line.slice(equals + 1).trim())
    else if (line !== "") throw new OpensslError(`Error on line ${index + 1} of config file: missing equal sign`)
  }
  return config
}

export function sectionOf(config: Config, name: string): Section {
  const section = config.get(name)
  if (!section) throw new OpensslError(`Error checking extension section ${name}`)
  return section
}

export interface Extensions {
  readonly altNames: readonly string[]
  readonly usages: readonly string[]
  readonly isAuthority: boolean
}

const usageNames: ReadonlyMap<string, string> = new Map([
  ["serverAuth", "server auth"],
  ["clientAuth", "client auth"],
])
/** Extensions that nothing in the cluster checks, and that are left out. */
const omitted = ["keyUsage", "authorityKeyIdentifier", "subjectKeyIdentifier"]

export function extensionsOf(section: Section, config: Config): Extensions {
  const read = ["subjectAltName", "extendedKeyUsage", "basicConstraints"]
  const other = [...section.keys()].find((name) => ![...read, ...omitted].includes(name))
  if (other !== undefined) throw new OpensslError(`openssl: the extension ${other} is unknown or not simulated`)
  const [names = [], usages = [], constraints = []] = read.map((name) =>
    (section.get(name) ?? "")
      .replaceAll(" ", "")
      .split(",")
      .filter((value) => value !== "" && value !== "critical"),
  )
  const expanded = names.flatMap((name) =>
    name.startsWith("@")
      ? Array.from(sectionOf(config, name.slice(1)), ([key, value]) => `${key.replace(/\..*/, "")}:${value}`)
      : name,
  )
  const invalid = expanded.find((name) => !/^(DNS:[\w*.-]+|IP:\d{1,3}(\.\d{1,3}){3})$/.test(name))
  if (invalid !== undefined)
    throw new OpensslError(
      `openssl: the alternative name ${invalid} is invalid or not simulated: use DNS:NAME or IP:ADDRESS`,
    )
  return {
    altNames: expanded.map((name) => name.replace(/^\w+:/, "")),
    usages: usages.flatMap((usage) => usageNames.get(usage) ?? []),
    isAuthority: constraints.some((value) => /^CA:true$/i.test(value)),
  }
}
