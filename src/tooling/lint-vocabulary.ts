// The lint rule that keeps invented terms out of names, comments and test titles, and names the standard ones.
import type { Context, Node, Visitor } from "./lint-types.ts"

/** Words that are never the right term here, with what to write instead. */
const replacements: Readonly<Record<string, string>> = {
  anew: "again",
  annals: "event log",
  asker: "requester",
  chronicle: "history",
  cue: "timeline step",
  deed: "action",
  desk: "dispatcher",
  director: "scenario runner",
  door: "Service, handler or subresource",
  duties: "callbacks",
  happenings: "events",
  historian: "causal query",
  keeper: "controller or store",
  mend: "fix, repair or reconcile",
  passage: "packet header",
  patience: "timeout",
  playbill: "scenario runs",
  playbook: "scenario store",
  scribe: "recorder",
  shelf: "store",
  somebody: "the actor's name",
  theatre: "batch runner",
  trouble: "fault or error",
  whoever: "the actor's name",
  wish: "request",
}

/** Words that are fine in a sentence, but vague in a name. */
const nameReplacements: Readonly<Record<string, string>> = {
  ...replacements,
  classroom: "lesson store",
  hear: "handle",
  heard: "received",
  said: "message or output",
  teacher: "lesson runner",
  told: "sent or reported",
  wanted: "desired or requested",
}

/**
 * Checks what a file declares. Properties are left alone, because the fields of stored data and of simulated messages
 * must keep their names. For the same reason, a comment may quote any name in backticks.
 */
export function standardTerms(context: Context): Visitor {
  const check = (at: Pick<Node, "loc">, text: string, terms: Readonly<Record<string, string>>): void => {
    for (const word of text.replaceAll(/`[^`]*`/g, "").match(/[A-Z]?[a-z]+/g) ?? []) {
      const lower = word.toLowerCase()
      const term = [lower, lower.replace(/(s|ed)$/, "")].find((form) => Object.hasOwn(terms, form))
      if (term) context.report({ loc: at.loc, message: `Instead of "${lower}", write: ${terms[term]}.` })
    }
  }
  const checkName = (id: unknown): void => {
    const node = id as Node | null
    if (node?.type === "Identifier") check(node, node["name"] as string, nameReplacements)
  }
  const checkDeclaration = (node: Node): void => {
    checkName(node["id"])
    if (Array.isArray(node["params"])) node["params"].forEach(checkName)
  }
  return {
    ...Object.fromEntries(declarations.map((type) => [type, checkDeclaration])),
    Program() {
      for (const comment of context.sourceCode.getAllComments()) check(comment, comment.value, replacements)
    },
    CallExpression(node) {
      const [title] = node["arguments"] as readonly Node[]
      if (typeof title?.["value"] === "string" && isTestCall(node)) check(title, title["value"], replacements)
    },
  }
}

const declarations = [
  "ArrowFunctionExpression",
  "ClassDeclaration",
  "FunctionDeclaration",
  "FunctionExpression",
  "TSInterfaceDeclaration",
  "TSTypeAliasDeclaration",
  "VariableDeclarator",
]

/** Whether a chain of calls and members starts at a test function, as `it.each(rows)(title)` does. */
function isTestCall(node: Node): boolean {
  const inner = (node["callee"] ?? node["object"]) as Node | undefined
  return inner ? isTestCall(inner) : ["describe", "it", "test"].includes(node["name"] as string)
}
