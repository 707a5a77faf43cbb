/**
 * The part of the SDK that runs inside the interpreter. It only forwards calls: the operator's process checks them and
 * sends the requests. It is a string so that every build runs the same bytes, and so takes the same number of steps.
 */
export const sdkSource = String.raw`(emit) => {
  const { parse, stringify } = JSON
  const send = (message) => emit(stringify(message))
  const show = (value) =>
    value instanceof Error || typeof value !== "object" ? String(value) : stringify(value)
  const fail = (error) => send({ type: "failed", text: show(error), stack: String(error?.stack ?? "") })
  const logger = (level) => (...values) => send({ type: "log", level, text: values.map(show).join(" ") })
  globalThis.console = {
    log: logger("INFO"), info: logger("INFO"), debug: logger("DEBUG"), warn: logger("WARN"), error: logger("ERROR"),
  }

  globalThis.ownerReference = (owner) => {
    if (!owner?.metadata?.uid) throw new TypeError("ownerReference: expected an object that was read from the API server")
    const { apiVersion, kind, metadata: { name, uid } } = owner
    return { apiVersion, kind, name, uid, controller: true }
  }

  const unavailable = (name, advice) => () => {
    throw new Error(name + " is not simulated: " + advice)
  }
  for (const name of ["setTimeout", "setInterval"])
    globalThis[name] = unavailable(name, "return { requeueAfterSeconds } from reconcile instead")
  for (const name of ["fetch", "require"])
    globalThis[name] = unavailable(name, "an operator is one file, and can reach only the API server, through client")

  const pending = []
  const client = {}
  for (const method of ["get", "list", "create", "update", "patch", "apply", "delete", "updateStatus", "event"])
    client[method] = (...args) =>
      new Promise((resolve, reject) => {
        const error = new Error()
        send({ type: "call", method, args, stack: error.stack })
        pending.push(({ value, failure }) => (failure ? reject(Object.assign(error, failure)) : resolve(value)))
      })

  async function run(loading, request) {
    const { watch, reconcile } = await loading
    if (typeof reconcile !== "function") throw new TypeError("the file must export a function named reconcile")
    send({ type: "returned", value: request ? await reconcile(request, client) : watch })
  }

  return (text, value) => {
    const input = parse(text)
    if (input.type === "seed") {
      let state = input.seed
      Math.random = () => (state = (Math.imul(state, 1664525) + 1013904223) >>> 0) / 4294967296
    } else if (input.type === "run") run(value, input.request).catch(fail)
    else if (input.type === "threw") fail(value)
    else pending.shift()(input)
  }
}`
