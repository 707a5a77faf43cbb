// oxlint-disable-next-line import/default -- Vite generates the default export
import source from "../../../../lessons/examples/config-mirror.js?raw"
import { replaceFile } from "./files/actions.ts"

/** Opens an operator that needs no CustomResourceDefinition. Its objects are named after the file. */
export const openOperatorExample = (): void => replaceFile("config-mirror.js", source)
