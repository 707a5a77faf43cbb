import type { CallProgram } from "./machine.ts"

/** A program whose code is loaded when a command first runs it. `load` comes from a `*.on-demand.ts` file. */
export const programOnDemand = (load: () => CallProgram): Required<CallProgram> => ({
  run: (args) => load().run(args),
  readsAll: (argv) => load().readsAll?.(argv) ?? false,
  plugins: (argv) => load().plugins?.(argv) ?? [],
})
