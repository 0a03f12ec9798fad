// Preload with `node --import` to run this repository's TypeScript. Node.js strips the types, and this hook maps
// relative and subpath imports of `.js` files to their `.ts` files.
import { registerHooks } from 'node:module';

registerHooks({
  resolve(specifier, context, next) {
    const isOurs = /^(?:\.\.?\/|#).*\.js$/.test(specifier) && !context.parentURL?.includes('/node_modules/');
    return next(isOurs ? specifier.replace(/\.js$/, '.ts') : specifier, context);
  },
});
