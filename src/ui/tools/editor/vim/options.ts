// Vim's options, as `:set` and ~/.vimrc change them. https://vimhelp.org/options.txt.html

export interface VimOptions {
  readonly expandtab: boolean
  readonly tabstop: number
  /** 0 means the value of `tabstop`. */
  readonly shiftwidth: number
  readonly number: boolean
  readonly autoindent: boolean
  readonly paste: boolean
}

export interface OptionsRead {
  readonly options: VimOptions
  /** The settings and commands that had no effect. */
  readonly ignored: readonly string[]
  /** The answers to queries such as `tabstop?`. */
  readonly shown: readonly string[]
}

const abbreviations: Readonly<Record<keyof VimOptions, string>> = {
  expandtab: "et",
  tabstop: "ts",
  shiftwidth: "sw",
  number: "nu",
  autoindent: "ai",
  paste: "paste",
}
const names = Object.keys(abbreviations) as readonly (keyof VimOptions)[]
const widthMax = 32

/** Vim's defaults, with those of its YAML file type plugin. */
export function defaultOptions(fileName: string): VimOptions {
  const isYaml = /\.ya?ml$/.test(fileName)
  return { expandtab: isYaml, tabstop: 8, shiftwidth: isYaml ? 2 : 8, number: false, autoindent: isYaml, paste: false }
}

/** Applies the arguments of one `:set`. */
export function setOptions(before: VimOptions, settings: string): OptionsRead {
  let options = before
  const ignored: string[] = []
  const shown: string[] = []
  for (const setting of settings.split(/\s+/).filter(Boolean)) {
    const [, prefix, word, suffix, digits] = /^(no|inv)?([a-z]+)(?:([!?])|[=:](\d+))?$/.exec(setting) ?? []
    const name = names.find((each) => each === word || abbreviations[each] === word)
    const value = name && options[name]
    if (name === undefined) ignored.push(setting)
    else if (typeof value === "boolean") {
      if (digits !== undefined) ignored.push(setting)
      else if (suffix === "?") shown.push(value ? name : `no${name}`)
      else options = { ...options, [name]: suffix === "!" || prefix === "inv" ? !value : prefix !== "no" }
    } else if (digits === undefined) shown.push(`${name}=${value}`)
    else if (Number(digits) > widthMax || (name === "tabstop" && Number(digits) === 0)) ignored.push(setting)
    else options = { ...options, [name]: Number(digits) }
  }
  return { options, ignored, shown }
}

/** Applies the `set` commands of a vimrc. Those inside a block such as `if` are ignored with the block. */
export function readVimrc(defaults: VimOptions, vimrc: string): OptionsRead {
  let options = defaults
  let depth = 0
  const ignored: string[] = []
  for (const line of vimrc.replaceAll(/(^|[ \t])".*/gm, "").split(/[\n|]/)) {
    const command = line.replace(/^[\s:]+/, "").trim()
    const settings = /^(?:se|set|setl|setlocal)\s(.*)/.exec(command)?.[1]
    if (/^(if|for|while|function)\b/.test(command)) depth++
    if (settings !== undefined && depth === 0) {
      const read = setOptions(options, settings)
      options = read.options
      ignored.push(...read.ignored)
    } else if (command !== "" && !/^syntax (on|enable)$/.test(command)) ignored.push(command)
    if (/^end(if|for|while|function)\b/.test(command)) depth = Math.max(0, depth - 1)
  }
  return { options, ignored, shown: [] }
}
