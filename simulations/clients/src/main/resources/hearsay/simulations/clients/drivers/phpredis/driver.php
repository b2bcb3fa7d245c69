<?php

// Driver for phpredis, as a long-running process uses it: one object serves all calls.
// The protocol is described in docs/guides/write-a-driver.md.

declare(strict_types=1);

namespace Hearsay;

use BadMethodCallException;
use Exception;
use Redis;
use RedisCluster;
use RuntimeException;
use stdClass;

function open(stdClass $target): Redis|RedisCluster
{
    // 0 selects the default, which is default_socket_timeout.
    $timeout = $target->tuned ? 2.0 : 0.0;
    $login = [$target->username, $target->password];
    if ($target->topology === 'cluster') {
        $seeds = array_map(fn (stdClass $node): string => "$node->host:$node->port", $target->nodes);
        return new RedisCluster(null, $seeds, $timeout, $timeout, false, $login);
    }
    $client = new Redis();
    $client->connect($target->nodes[0]->host, $target->nodes[0]->port, $timeout, null, 0, $timeout);
    $client->auth($login);
    $client->select($target->database);
    return $client;
}

function run(Redis|RedisCluster $client, stdClass $order): mixed
{
    if (isset($order->source)) {
        throw new BadMethodCallException('phpredis leaves the caching of scripts to the application');
    }
    $client->clearLastError();
    $result = match ($order->op) {
        'incr' => $client->incrBy($order->key, $order->amount),
        'pipeline' => pipeline($client, $order),
        'transaction' => transaction($client, $order),
        'pop' => withoutReadTimeout($client)->blPop([$order->key], 0)[1] ?? false,
        'subscribe' => subscribe($client, $order),
        default => throw new BadMethodCallException("phpredis has no means to $order->op"),
    };
    if ($result === false) {
        throw new RuntimeException($client->getLastError() ?? 'the call returned false');
    }
    return is_array($result) ? array_map(fn (mixed $each): mixed => $each === false ? null : $each, $result) : $result;
}

function pipeline(Redis|RedisCluster $client, stdClass $order): mixed
{
    if ($client instanceof RedisCluster) {
        throw new BadMethodCallException('RedisCluster has no pipelines');
    }
    $client->pipeline();
    return execute($client, $order);
}

function transaction(Redis|RedisCluster $client, stdClass $order): mixed
{
    if (isset($order->watch)) {
        $client->watch($order->watch);
        $client->get($order->watch);
        usleep(($order->pause ?? 0) * 1000);
    }
    try {
        return $client->multi() === false ? false : execute($client, $order);
    } finally {
        if ($client->getMode() === Redis::MULTI) {
            $client->discard();
        }
    }
}

function execute(Redis|RedisCluster $client, stdClass $order): mixed
{
    foreach ($order->keys as $i => $key) {
        $client->incrBy($key, $order->amounts[$i]);
    }
    return $client->exec();
}

function subscribe(Redis|RedisCluster $client, stdClass $order): never
{
    $command = $order->sharded ? 'ssubscribe' : 'subscribe';
    if (!method_exists($client, $command)) {
        throw new BadMethodCallException('This version has no SSUBSCRIBE');
    }
    $listener = fn (object $client, string $channel, string $message) => reply($order, 'message', $message);
    withoutReadTimeout($client)->$command([$order->channel], $listener);
    throw new RuntimeException('the call to subscribe returned');
}

function withoutReadTimeout(Redis|RedisCluster $client): Redis|RedisCluster
{
    $client->setOption(Redis::OPT_READ_TIMEOUT, -1);
    return $client;
}

function reply(stdClass $order, string $field, mixed $value): void
{
    echo json_encode(['id' => $order->id, $field => $value], JSON_INVALID_UTF8_SUBSTITUTE), "\n";
}

$target = new stdClass();
$client = null;
while (($line = fgets(STDIN)) !== false) {
    $order = json_decode($line, flags: JSON_THROW_ON_ERROR);
    try {
        if ($order->op === 'connect') {
            $target = $order;
            $client = open($target);
            reply($order, 'value', phpversion('redis'));
        } elseif ($order->op === 'ping') {
            reply($order, 'value', 'OK');
        } else {
            reply($order, 'value', run($client ??= open($target), $order));
        }
    } catch (BadMethodCallException $reason) {
        reply($order, 'unsupported', $reason->getMessage());
    } catch (Exception $error) {
        reply($order, 'error', $error::class . ': ' . $error->getMessage());
        if ($target->tuned) {
            $client = null;
        }
    }
}
