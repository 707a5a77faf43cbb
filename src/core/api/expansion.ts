/**
 * Linux's limit on the size of arguments and environment (ARG_MAX), in characters. Expansion needs a limit because it
 * can grow exponentially: `B=$(A)$(A)`, `C=$(B)$(B)` and so on.
 */
export const expandedMax = 2 * 1024 * 1024

/**
 * Replaces $(NAME) with the variable's value, and $$ with $. Unknown references are left as written. Stops once the
 * result exceeds {@link expandedMax}. Upstream: third_party/forked/golang/expansion.
 */
export function expand(text: string, lookup: (name: string) => string | undefined): string {
  let out = ""
  for (let i = 0; i < text.length && out.length <= expandedMax; i++) {
    const c = text.charAt(i)
    if (c !== "$" || i + 1 >= text.length) {
      out += c
      continue
    }
    const next = text.charAt(++i)
    const end = next === "(" ? text.indexOf(")", i) : -1
    if (next === "$") out += "$"
    else if (next !== "(") out += c + next
    else if (end < 0) out += "$("
    else {
      const name = text.slice(i + 1, end)
      out += lookup(name) ?? `$(${name})`
      i = end
    }
  }
  return out
}

/** Expands the container's variables in each word of a command. */
export const expandAll = (
  words: readonly string[] | undefined,
  env: Readonly<Record<string, string>>,
): string[] | undefined => words?.map((word) => expand(word, (name) => env[name]))
