import { mergeConfig } from "vite"
import product from "../vite.config.ts"

/** The production build plus the test pages. All browser tests share it, and it leaves `dist` alone. */
export default mergeConfig(product, {
  build: {
    outDir: "e2e/output/site",
    emptyOutDir: true,
    rolldownOptions: { input: ["e2e/pages/mock-engine.html", "e2e/pages/pseudo-locale.html"] },
  },
})
