package io.kittenfs.kv;

import io.kittenfs.cluster.ClusterClient;
import io.kittenfs.cluster.Explanation;
import io.kittenfs.cluster.RoutedKeys;
import io.kittenfs.feed.Subscriptions;
import io.kittenfs.http.Bulkheads;
import io.kittenfs.http.server.Routes;
import io.kittenfs.http.settings.S3Settings;
import io.kittenfs.keys.BucketDirectory;
import io.kittenfs.keys.ClusterKeys;
import io.kittenfs.keys.RuleChanges;
import io.kittenfs.kv.past.KeysWithPast;
import io.kittenfs.kv.past.PastNames;
import io.kittenfs.kv.zip.ZipRoute;
import io.kittenfs.tasks.Scheduler;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Sets up the APIs through which every node serves the keys of the cluster: {@code /kv}, buckets,
 * public folders and S3.
 *
 * @param data the node's directory, for temporary files: containers may have no other that is
 *     writable
 * @param random must be unpredictable
 */
public record KeyProtocols(
    ClusterClient client,
    RuleChanges rules,
    S3Settings s3,
    Supplier<Path> data,
    InstantSource clock,
    RandomGenerator random) {
  /** Adds the routes of S3, whose module is independent of this one. */
  @FunctionalInterface
  public interface S3 {
    void addTo(
        Routes routes,
        BucketDirectory buckets,
        Subscriptions subscriptions,
        Bulkheads limits,
        S3Settings settings,
        InstantSource clock,
        Scheduler scheduler,
        RandomGenerator random);
  }

  /** Adds the routes of all these APIs. They share one set of limits on concurrent requests. */
  public void addTo(Routes routes, S3 s3Routes) {
    Scheduler scheduler = client.scheduler();
    Bulkheads limits = Bulkheads.forHeap(Runtime.getRuntime().maxMemory(), routes.overload());
    routes.spools().setDirectory(data);
    ClusterKeys real = new RoutedKeys(client);
    PastNames names =
        new PastNames(
            new BucketDirectory(real, s3.buckets(), routes.control()::rules, rules), scheduler);
    routes.control().history().setPastBucketFinder(names::pastBucketOf);
    ClusterKeys keys = new KeysWithPast(real, names, routes.control()::rules, clock);
    RuleChanges changes = names.withWritableCheck(rules);
    Subscriptions subscriptions = new Subscriptions(client.feeds(), limits.waiters(), scheduler);
    new KvRoutes(keys, subscriptions, new Explanation(client)::document, limits, clock, scheduler)
        .addTo(routes, rules.upgrade());
    PublicRoutes.addTo(routes, changes, limits.forwarding());
    BucketDirectory buckets =
        new BucketDirectory(keys, s3.buckets(), routes.control()::rules, changes);
    routes.control().bucketCreation().setBucketFinder(buckets::exists);
    new BucketRoutes(buckets, routes.control(), limits.lists(), clock).addTo(routes);
    new KvMove(buckets, routes.control(), limits, rules.upgrade(), clock).addTo(routes);
    new ZipRoute(keys, routes.control(), limits, routes.spools()).addTo(routes);
    s3Routes.addTo(routes, buckets, subscriptions, limits, s3, clock, scheduler, random);
  }
}
