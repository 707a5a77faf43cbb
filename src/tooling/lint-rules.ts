// Custom oxlint rules. Most are for the engine, which is the modules in the layers below worker/. There, a simulation
// must depend only on its inputs.
import type { Context, Node, Visitor } from "./lint-types.ts"
import { standardTerms } from "./lint-vocabulary.ts"

/**
 * Forbids async code. The browser decides when a promise resumes, so simulated work must wait with messages, timers and
 * generator flows (see `core/sim/flows.ts`).
 */
function noAsync(context: Context): Visitor {
  const report = (node: Node) =>
    context.report({ node, message: "No async code below worker/: use a message, a timer or a flow." })
  const reportIfAsync = (node: Node) => {
    if (node["async"]) report(node)
  }
  return {
    FunctionDeclaration: reportIfAsync,
    FunctionExpression: reportIfAsync,
    ArrowFunctionExpression: reportIfAsync,
    AwaitExpression: report,
    ImportExpression: report,
    ForOfStatement(node) {
      if (node["await"]) report(node)
    },
  }
}

/**
 * Forbids `**`, because JavaScript engines round powers of fractions differently. Whole literals (`2 ** 32`) and
 * BigInts are exact, and allowed.
 */
function noPower(context: Context): Visitor {
  const literal = (node: unknown) => (node as { value?: unknown }).value
  const report = (node: Node) => {
    if (node["operator"] !== "**" && node["operator"] !== "**=") return
    const [base, exponent] = [literal(node["left"]), literal(node["right"])]
    if (typeof base === "bigint" || typeof exponent === "bigint") return
    if (Number.isInteger(base) && Number.isInteger(exponent) && Number.isSafeInteger(Number(base) ** Number(exponent)))
      return
    context.report({ node, message: "`**` differs between engines: write the number out, multiply, or shift." })
  }
  return { BinaryExpression: report, AssignmentExpression: report }
}

const declares = /^(Import|Export|TS|Function|Class|Variable|EmptyStatement)/

/**
 * A module may only contain declarations, and its variables must be `const`. Side effects at import time and mutable
 * module variables would create state that the simulation's checkpoints do not capture.
 */
function onlyDeclarations(context: Context): Visitor {
  return {
    Program(program) {
      for (const statement of program["body"] as Node[]) {
        const declaration = (statement["declaration"] ?? statement) as Node
        if (declaration.type === "VariableDeclaration" && declaration["kind"] !== "const") {
          context.report({
            node: declaration,
            message: "No mutable variable of a module: no checkpoint holds it. Keep it in an actor's record.",
          })
        } else if (!declares.test(statement.type) && typeof statement["directive"] !== "string") {
          context.report({
            node: statement,
            message: "A module only declares: move this into a function that someone calls.",
          })
        }
      }
    },
  }
}

/** Lets only the module that creates a store write to it, so that other code must use its named actions. */
function storeActions(context: Context): Visitor {
  const imported = new Set<unknown>()
  return {
    ImportSpecifier: (node) => void imported.add((node["local"] as Node)["name"]),
    MemberExpression(node) {
      if ((node["property"] as Node)["name"] !== "setState") return
      if (imported.has("createStore") && !imported.has((node["object"] as Node)["name"])) return
      context.report({ node, message: "Add a named action beside this store, and call that." })
    },
  }
}

/**
 * WebKit takes a message's sender from the calling function, which a tail call has already removed from the stack. The
 * message then seems to come from its receiver, which ignores it.
 */
function noTailPostMessage(context: Context): Visitor {
  const statements = new Set<unknown>()
  return {
    ExpressionStatement({ expression }) {
      const node = expression as Node
      statements.add(node.type === "ChainExpression" ? node["expression"] : node)
    },
    CallExpression(node) {
      const { object, property } = node["callee"] as Node
      if ((property as Node | undefined)?.["name"] !== "postMessage" || statements.has(node)) return
      const receiver = ((object as Node)["property"] ?? object) as Node
      if (!/^(parent|top|opener|source|\w*[wW]indow)$/.test(String(receiver["name"]))) return
      context.report({ node, message: "Make this call a statement. WebKit reports the wrong sender for a tail call." })
    },
  }
}

export default {
  meta: { name: "orrery" },
  rules: {
    "no-async": { create: noAsync },
    "no-power": { create: noPower },
    "no-tail-post-message": { create: noTailPostMessage },
    "only-declarations": { create: onlyDeclarations },
    "standard-terms": { create: standardTerms },
    "store-actions": { create: storeActions },
  },
}
