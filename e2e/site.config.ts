import { mergeConfig } from "vite"
import product from "../vite.config.ts"

/**
 * The Vite configuration for the production build plus the test pages. All browser tests share this build, which does
 * not write to `dist`.
 */
export default mergeConfig(product, {
  build: {
    outDir: "e2e/output/site",
    emptyOutDir: true,
    rolldownOptions: {
      input: ["e2e/pages/mock-engine.html", "e2e/pages/pseudo-locale.html", "e2e/pages/translator.html"],
    },
  },
})
