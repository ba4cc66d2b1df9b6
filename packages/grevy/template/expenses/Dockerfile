# One image for the application and for its server. compose.yaml runs both.
FROM node:NODE_MAJOR-bookworm AS build
WORKDIR /app
COPY . .
RUN npm ci && npm run build && npm prune --omit=dev

FROM node:NODE_MAJOR-bookworm-slim
WORKDIR /app
COPY --from=build /app .
RUN install -d -o node -g node grevy-data
USER node
ENV PATH=/app/node_modules/.bin:$PATH
CMD ["node", "dist/src/main.js"]
